package io.multiraft.operator.cluster.objects;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.multiraft.crds.PodSettings;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.kubernetes.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A hash of the settings that users chose for the pods, kept as an annotation. Pods are replaced
 * only when it changes: an upgrade of the operator may bring another pod template, which takes
 * effect with the next change by a user. Pure.
 */
public final class TemplateHash {
  static final String ANNOTATION = "multiraft.io/asked-for";

  /** {@code kubectl rollout restart} leaves the time here. */
  private static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

  private static final int DIGITS = 16;

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
          .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
          .defaultPropertyInclusion(
              JsonInclude.Value.construct(
                  JsonInclude.Include.NON_EMPTY, JsonInclude.Include.ALWAYS))
          .build();

  private TemplateHash() {}

  /**
   * Adds the hash to the pod template of a StatefulSet.
   *
   * @param additions null for none
   */
  public static StatefulSet annotate(
      StatefulSet set, ClusterSettings settings, PodSettings additions) {
    return new StatefulSetBuilder(set)
        .editSpec()
        .editTemplate()
        .editMetadata()
        .addToAnnotations(ANNOTATION, hash(settings, additions))
        .endMetadata()
        .endTemplate()
        .endSpec()
        .build();
  }

  /**
   * What a later release adds here must be left out where nobody has set it, or an upgrade to it
   * restarts every node.
   */
  static String hash(ClusterSettings settings, PodSettings additions) {
    Map<String, Object> asked = new TreeMap<>();
    asked.put("image", settings.node().image());
    asked.put("port", settings.node().port());
    asked.put("resources", settings.node().resources());
    asked.put("heartbeatMillis", settings.node().heartbeatMillis());
    asked.put("electionTimeoutMillis", settings.node().electionTimeoutMillis());
    asked.put("tls", settings.tls().mode());
    asked.put("tlsSecret", settings.tls().secretName());
    JsonNode pod = JSON.valueToTree(additions);
    if (pod != null && !pod.isEmpty()) {
      asked.put("pod", pod);
    }
    try {
      byte[] text = JSON.writeValueAsString(asked).getBytes(StandardCharsets.UTF_8);
      byte[] hash = Sha256.create().digest(text);
      return HexFormat.of().formatHex(hash).substring(0, DIGITS);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Whether the pod was made with these settings, whatever admission changed in it. */
  public static boolean isMadeWith(Pod pod, ClusterSettings settings, PodSettings additions) {
    return hash(settings, additions).equals(annotation(pod.getMetadata(), ANNOTATION));
  }

  /** Whether the pod was made with other settings than the StatefulSet has now. */
  public static boolean isOutdated(Pod pod, StatefulSet set) {
    ObjectMeta template = set.getSpec().getTemplate().getMetadata();
    return List.of(ANNOTATION, RESTARTED_AT).stream()
        .anyMatch(
            key -> !Objects.equals(annotation(pod.getMetadata(), key), annotation(template, key)));
  }

  private static String annotation(ObjectMeta metadata, String key) {
    return metadata == null || metadata.getAnnotations() == null
        ? null
        : metadata.getAnnotations().get(key);
  }
}
