package io.multiraft.operator.kubernetes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.multiraft.operator.status.ResourceVersions;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes objects with server-side apply, and skips calls that would change nothing.
 *
 * <p>What the API server makes of an object (defaults, normalized quantities) is never compared
 * with what was asked for. Instead the applier remembers, for each object, what it asked for and
 * what the object then looked like; it applies again when it would ask for something else, or when
 * the object looks different from then. An operator that has just started applies each object once,
 * which the API server recognizes as no change. Thread-safe.
 */
public final class ObjectApplier {
  private static final Logger log = LoggerFactory.getLogger(ObjectApplier.class);

  /** Owner of the fields that the operator sets. */
  public static final String FIELD_MANAGER = Names.MANAGER;

  private static final int HTTP_UNPROCESSABLE = 422;

  /** The order of keys means nothing. */
  private static final ObjectWriter SORTED =
      new ObjectMapper().writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED);

  private record Name(String namespace, String name) {}

  /**
   * The last write of an object. There may be two for each of thousands of groups, so it is small.
   *
   * @param asked hash of the content that was sent
   * @param became hash of the content that came back
   * @param result empty once the informer has shown it
   */
  private record Applied(String asked, String became, String uid, Optional<HasMetadata> result) {
    /** The result, if the informer still shows a version from before the write. */
    Optional<HasMetadata> newerThan(HasMetadata actual) {
      String shown = actual.getMetadata().getResourceVersion();
      return result.filter(
          own -> ResourceVersions.compare(shown, own.getMetadata().getResourceVersion()) < 0);
    }

    Applied shown() {
      return new Applied(asked, became, uid, Optional.empty());
    }
  }

  /** An object of this name exists and is not the operator's to change. */
  public static final class NameTakenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public NameTakenException(String what) {
      super(what);
    }
  }

  private final KubernetesClient client;
  private final KubernetesSerialization json;

  /** By kind. */
  private final Map<String, Map<Name, Applied>> applied = new ConcurrentHashMap<>();

  public ObjectApplier(KubernetesClient client) {
    this.client = client;
    this.json = client.getKubernetesSerialization();
  }

  /**
   * Makes the object what it should be.
   *
   * @param desired with a controller reference to its owner
   * @param cached the object as the informer has it; null when it has none
   * @return the object as last known
   * @throws NameTakenException when an object of that name belongs to something else
   */
  @SuppressWarnings("unchecked") // the same kind, so the same type
  public <T extends HasMetadata> T apply(T desired, T cached) {
    String kind = desired.getKind();
    Name name = new Name(desired.getMetadata().getNamespace(), desired.getMetadata().getName());
    // The informer sees only what carries the operator's label: ask before taking a name.
    T actual = cached != null ? cached : client.resource(desired).get();
    if (actual != null && !isOurs(actual, desired)) {
      throw new NameTakenException(kind + " " + name.name());
    }
    Map<Name, Applied> ofKind = applied.computeIfAbsent(kind, first -> new ConcurrentHashMap<>());
    String asked = hash(desired);
    Applied last = ofKind.get(name);
    if (actual != null && last != null && last.asked().equals(asked) && isAsLeft(actual, last)) {
      Optional<HasMetadata> newer = last.newerThan(actual);
      if (cached != null && newer.isEmpty() && last.result().isPresent()) {
        ofKind.replace(name, last, last.shown());
      }
      return (T) newer.orElse(actual);
    }
    T result = write(desired, actual);
    String became = hash(result);
    ofKind.put(
        name, new Applied(asked, became, result.getMetadata().getUid(), Optional.of(result)));
    if (actual == null) {
      log.info("{}/{}: created {}", name.namespace(), name.name(), kind);
    } else if (!hash(actual).equals(became)) {
      log.info("{}/{}: changed {}", name.namespace(), name.name(), kind);
    }
    return result;
  }

  private <T extends HasMetadata> T write(T desired, HasMetadata actual) {
    try {
      return write(desired);
    } catch (KubernetesClientException e) {
      if (actual == null || e.getCode() != HTTP_UNPROCESSABLE) {
        throw e;
      }
      replace(actual, desired, e);
      return write(desired);
    }
  }

  private <T extends HasMetadata> T write(T desired) {
    return client
        .resource(desired)
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager(FIELD_MANAGER)
                .withForce(true)
                .build());
  }

  /**
   * Applying keeps what others have added. Where that does not go together with what the operator
   * wants, such as two ports of one name, theirs goes.
   *
   * @param refusal thrown when that is not why the object was refused
   */
  private void replace(HasMetadata actual, HasMetadata desired, KubernetesClientException refusal) {
    ObjectNode whole = json.convertValue(desired, ObjectNode.class);
    whole.remove("metadata");
    if (whole.get("spec") instanceof ObjectNode spec) {
      json.convertValue(actual, ObjectNode.class)
          .path("spec")
          .fieldNames()
          .forEachRemaining(name -> spec.putIfAbsent(name, NullNode.getInstance()));
    }
    try {
      client.resource(desired).patch(PatchContext.of(PatchType.JSON_MERGE), json.asJson(whole));
    } catch (KubernetesClientException e) {
      refusal.addSuppressed(e);
      throw refusal;
    }
  }

  /** Deletes an object that is no longer wanted, as the informer has it. */
  public void delete(HasMetadata cached) {
    client.resource(cached).delete();
    log.info(
        "{}/{}: removed {}",
        cached.getMetadata().getNamespace(),
        cached.getMetadata().getName(),
        cached.getKind());
    forget(cached.getMetadata().getNamespace(), cached.getMetadata().getName());
  }

  /** Kubernetes deletes objects of this name with their owner: there is nothing to compare with. */
  public void forget(String namespace, String name) {
    applied.values().forEach(ofKind -> ofKind.remove(new Name(namespace, name)));
  }

  private static boolean isOurs(HasMetadata actual, HasMetadata desired) {
    String owner = controllerUid(desired);
    String actualOwner = controllerUid(actual);
    if (actualOwner != null) {
      return actualOwner.equals(owner);
    }
    Map<String, String> labels = actual.getMetadata().getLabels();
    return labels != null && Names.MANAGER.equals(labels.get(Names.MANAGED_BY_LABEL));
  }

  private static String controllerUid(HasMetadata object) {
    List<OwnerReference> owners = object.getMetadata().getOwnerReferences();
    return owners == null
        ? null
        : owners.stream()
            .filter(owner -> Boolean.TRUE.equals(owner.getController()))
            .map(OwnerReference::getUid)
            .findFirst()
            .orElse(null);
  }

  private boolean isAsLeft(HasMetadata actual, Applied last) {
    return last.uid().equals(actual.getMetadata().getUid())
        && (last.newerThan(actual).isPresent() || hash(actual).equals(last.became()));
  }

  private String hash(HasMetadata object) {
    try {
      byte[] content = SORTED.writeValueAsBytes(content(object));
      return Base64.getEncoder().encodeToString(Sha256.create().digest(content));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What somebody wrote: neither status nor bookkeeping of the API server. */
  private JsonNode content(HasMetadata object) {
    ObjectNode tree = json.convertValue(object, ObjectNode.class);
    tree.remove("status");
    JsonNode metadata = tree.get("metadata");
    if (metadata instanceof ObjectNode fields) {
      fields.remove(
          List.of(
              "resourceVersion",
              "generation",
              "managedFields",
              "creationTimestamp",
              "uid",
              "deletionTimestamp"));
    }
    return tree;
  }
}
