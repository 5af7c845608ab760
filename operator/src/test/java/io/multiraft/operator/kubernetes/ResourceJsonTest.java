package io.multiraft.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.WatchEvent;
import org.junit.jupiter.api.Test;

class ResourceJsonTest {
  @Test
  void dropsOnlyManagedFields() {
    String event =
        """
        {"type": "ADDED", "object": {"apiVersion": "v1", "kind": "Service", "metadata": {
          "name": "a", "labels": {"x": "y"},
          "managedFields": [{"manager": "m", "fieldsV1": {"f:spec": {}}}]}}}
        """;
    Service service =
        (Service) ResourceJson.serialization().unmarshal(event, WatchEvent.class).getObject();
    assertThat(service.getMetadata())
        .isEqualTo(new ObjectMetaBuilder().withName("a").addToLabels("x", "y").build());
  }
}
