package io.multiraft.operator.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.multiraft.operator.cluster.Settings;
import io.multiraft.operator.cluster.model.ClusterSettings;
import io.multiraft.operator.cluster.objects.Services;
import io.multiraft.operator.fake.FakeApiServer;
import org.junit.jupiter.api.Test;

class ObjectApplierTest {
  /** The API server takes what it is sent, and has nothing that it was not sent. */
  private static String take(String method, String body) {
    if (!method.equals("PATCH")) {
      return null;
    }
    ServiceAccount taken = Serialization.unmarshal(body, ServiceAccount.class);
    taken.getMetadata().setUid("u");
    taken.getMetadata().setResourceVersion("1");
    return Serialization.asJson(taken);
  }

  private static long writes(FakeApiServer api) {
    return api.asked().stream().filter(one -> one.startsWith("PATCH")).count();
  }

  @Test
  void writesWhatIsAsItLeftItOnlyOnceAndForgetsWhatIsGone() throws Exception {
    ClusterSettings demo = Settings.of("{}");
    ServiceAccount wanted = Services.serviceAccount(demo);
    try (FakeApiServer api = new FakeApiServer(ObjectApplierTest::take)) {
      ObjectApplier applier = new ObjectApplier(api.client());
      ServiceAccount there = applier.apply(wanted, null);
      applier.apply(wanted, there);
      assertThat(writes(api)).isEqualTo(1);
      applier.forget(demo.namespace(), "another");
      applier.apply(wanted, there);
      assertThat(writes(api)).isEqualTo(1);
      applier.forget(demo.namespace(), demo.name());
      applier.apply(wanted, there);
      assertThat(writes(api)).as("nothing is remembered").isEqualTo(2);
    }
  }

  /** With thousands of groups, the results would be a second copy of all their objects. */
  @Test
  void keepsAResultOnlyUntilTheInformerShowsIt() throws Exception {
    ServiceAccount wanted = Services.serviceAccount(Settings.of("{}"));
    try (FakeApiServer api = new FakeApiServer(ObjectApplierTest::take)) {
      ObjectApplier applier = new ObjectApplier(api.client());
      ServiceAccount written = applier.apply(wanted, null);
      ServiceAccount older = Serialization.clone(written);
      older.getMetadata().setResourceVersion("0");
      assertThat(applier.apply(wanted, older)).isSameAs(written);

      applier.apply(wanted, Serialization.clone(written));

      assertThat(applier.apply(wanted, older)).as("the result is gone").isSameAs(older);
    }
  }
}
