package io.multiraft.operator.kubernetes;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;

/** How the operator reads the API server's objects, of which it keeps thousands in memory. */
public final class ResourceJson {
  /** Objects in a page of a list; a response is in memory several times while it is parsed. */
  public static final long PAGE_SIZE = 500;

  /** They are most of an object. The API server keeps them if an update has none. */
  @JsonIgnoreProperties("managedFields")
  private interface WithoutManagedFields {}

  private ResourceJson() {}

  public static KubernetesSerialization serialization() {
    ObjectMapper json = new ObjectMapper().addMixIn(ObjectMeta.class, WithoutManagedFields.class);
    return new KubernetesSerialization(json, true);
  }
}
