package io.multiraft.crds;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A backup that is whole in its storage. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record StoredBackup(
    @JsonPropertyDescription("Name of the backup, for spec.restoreFrom.name of a RaftGroup.")
        @Required
        String name,
    @JsonPropertyDescription("The backup began after this (RFC 3339).") @Required String time,
    @JsonPropertyDescription("Revision of the key-value store.") @Required Long revision,
    @JsonPropertyDescription("Size in bytes.") @Required Long sizeBytes) {}
