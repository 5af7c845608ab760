package io.multiraft.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class GroupConnectorTest {
  /** The kernel accepts connections for a frozen process, and its pod stays ready for a while. */
  @Test
  @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void choosesAnotherNodeIfOneIsFrozen(@TempDir Path directory) throws Exception {
    try (FakeCluster fake = new FakeCluster(directory, List.of("team-a"));
        ServerSocket frozen = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        Socket client = new Socket()) {
      fake.write("secret.json", NodeApiTest.secret(directory).toString());
      fake.replaceInResources("Disabled", "Operator");
      fake.replaceInResources(
          "\"groupId\"", "\"members\":[{\"node\":\"demo-0\"},{\"node\":\"demo-1\"}],\"groupId\"");
      fake.write(
          "pods.json",
          Files.readString(directory.resolve("pods.json"))
              .replaceFirst("(containerPort\":)\\d+", "$1" + frozen.getLocalPort()));
      Kubectl kubectl = new Kubectl(fake.kubectl().toString(), List.of());
      Resources resources = Resources.read(kubectl, List.of());

      try (GroupConnector connector =
          new GroupConnector(kubectl, resources.clusters().get(0), resources.groups().get(0))) {
        assertThat(connector.open().name()).isEqualTo("demo-0");
        assertThatThrownBy(() -> connector.connect(client))
            .isInstanceOf(SocketTimeoutException.class);
        assertThat(connector.open().name()).isEqualTo("demo-1");
      }
    }
  }
}
