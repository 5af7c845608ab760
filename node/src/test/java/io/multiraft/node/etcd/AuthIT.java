package io.multiraft.node.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Users, roles and permissions: etcdctl gets the same answers from a group as from a real etcd. */
class AuthIT {
  @TempDir Path directory;
  private Path etcdctl;
  private RealEtcd etcd;
  private EtcdPort port;

  @BeforeEach
  void start() throws Exception {
    etcdctl = Binaries.require("etcdctl");
    etcd = new RealEtcd(directory);
    port = new EtcdPort(Optional.of("team-a.default"), 10_000, new InMemoryGroup(7, "team-a"));
    run(etcd.clientPort, "endpoint health");
  }

  @AfterEach
  void stop() throws Exception {
    if (port != null) {
      port.close();
    }
    if (etcd != null) {
      etcd.close();
    }
  }

  private String run(int server, String command) throws Exception {
    List<String> arguments = new ArrayList<>();
    arguments.add("--endpoints=127.0.0.1:" + server);
    arguments.addAll(Binaries.ETCDCTL_TIMEOUTS);
    arguments.addAll(List.of(command.split(" ")));
    Binaries.Output output = Binaries.run(etcdctl, arguments.toArray(String[]::new));
    String text =
        output
            .text()
            .replace("127.0.0.1:" + server, "SERVER")
            .replaceAll("\"ts\":\"[^\"]*\"", "")
            .replaceAll("0x[0-9a-f]+", "POINTER")
            .replaceAll("(?m)^\\{\"level\":\"warn\".*\n", ""); // times and addresses
    return output.exitCode() + ": " + text;
  }

  /** Runs the commands on both servers, and compares what people and scripts see. */
  private void compare(String... commands) throws Exception {
    for (String command : commands) {
      assertThat(run(port.port(), command)).as(command).isEqualTo(run(etcd.clientPort, command));
    }
  }

  @Test
  void answersAsEtcd() throws Exception {
    compare(
        "put before 1",
        "auth status",
        "auth enable",
        "user add root:secret",
        "user add root:other",
        "auth enable", // grants root the role root by itself
        "put anonymous 1",
        "get before",
        "--user=root:wrong get before",
        "--user=root:secret auth status",
        "--user=root:secret user add ann:a",
        "--user=root:secret user add bob --no-password",
        "--user=root:secret role add reader",
        "--user=root:secret role add writer",
        "--user=root:secret role add writer",
        "--user=root:secret role grant-permission reader read /shared/ --prefix=true",
        "--user=root:secret role grant-permission writer readwrite /ann/ /ann0",
        "--user=root:secret role grant-permission writer write /drop",
        "--user=root:secret role grant-permission missing write /drop",
        "--user=root:secret role get writer",
        "--user=root:secret user grant-role ann reader",
        "--user=root:secret user grant-role ann writer",
        "--user=root:secret user grant-role ann missing",
        "--user=root:secret user grant-role nobody writer",
        "--user=root:secret user get ann",
        "--user=root:secret user list",
        "--user=root:secret role list");
    compare(
        "--user=root:secret put /shared/a 1",
        "--user=ann:a get /shared/a",
        "--user=ann:a put /shared/a 2",
        "--user=ann:a get --prefix /shared/",
        "--user=ann:a get --prefix /",
        "--user=ann:a put /ann/x 1",
        "--user=ann:a put /ann/x 2 --prev-kv",
        "--user=ann:a put /drop 1",
        "--user=ann:a put /drop 2 --prev-kv",
        "--user=ann:a get /drop",
        "--user=ann:a del /ann/ --prefix --prev-kv",
        "--user=ann:a del /shared/a",
        "--user=ann:a user get ann",
        "--user=ann:a user get root",
        "--user=ann:a role get writer",
        "--user=ann:a user list",
        "--user=ann:a compact 3",
        "--user=ann:a snapshot save " + directory.resolve("denied.db"),
        "--user=ann:a watch /nothing",
        "--user=bob:x get a",
        "--user=nobody:x get a");
    compare(
        "--user=root:secret role revoke-permission reader /shared/ --prefix=true",
        "--user=root:secret role revoke-permission reader /shared/ --prefix=true",
        "--user=ann:a get /shared/a",
        "--user=root:secret user revoke-role ann writer",
        "--user=root:secret user revoke-role ann writer",
        "--user=root:secret user revoke-role root root",
        "--user=root:secret role delete writer",
        "--user=root:secret role delete writer",
        "--user=root:secret user delete root",
        "--user=root:secret user delete ann",
        "--user=root:secret user delete ann",
        "--user=root:secret auth disable",
        "--user=root:secret get before",
        "auth status",
        "put anonymous 1");
  }
}
