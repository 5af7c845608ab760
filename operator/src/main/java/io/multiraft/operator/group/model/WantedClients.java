package io.multiraft.operator.group.model;

import io.multiraft.crds.GroupClient;
import io.multiraft.operator.admin.ClientsRequest;
import io.multiraft.operator.kubernetes.Sha256;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The clients that a group is to know by name, and a version by which the list is recognized. */
public record WantedClients(ClientsRequest request) {
  private static final int VERSION_BYTES = 12;

  /**
   * Those of a spec.
   *
   * @param groupUid of the RaftGroup; another one has another version of the same list
   * @param uids in the clients' certificates, by name; none where somebody else issues them
   */
  public static WantedClients of(
      String groupUid, List<GroupClient> clients, Map<String, String> uids) {
    List<ClientsRequest.Client> all =
        clients.stream()
            .map(
                one ->
                    new ClientsRequest.Client(
                        one.name(), uids.get(one.name()), one.access().name(), one.prefixes()))
            .toList();
    return new WantedClients(new ClientsRequest(groupUid, hash(groupUid, all), all));
  }

  /** What the group shows once it has the list; null if that is empty. */
  public String shownVersion() {
    return request.clients().isEmpty() ? null : request.version();
  }

  private static String hash(String groupUid, List<ClientsRequest.Client> clients) {
    MessageDigest digest = Sha256.create();
    add(digest, groupUid);
    for (ClientsRequest.Client client : clients) {
      add(digest, client.name());
      add(digest, Optional.ofNullable(client.uid()).orElse(""));
      add(digest, client.access());
      add(digest, Integer.toString(client.prefixes().size()));
      client.prefixes().forEach(prefix -> add(digest, prefix));
    }
    return HexFormat.of().formatHex(digest.digest(), 0, VERSION_BYTES);
  }

  /** With its length, or two lists could become one text. */
  private static void add(MessageDigest digest, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    digest.update((bytes.length + ":").getBytes(StandardCharsets.UTF_8));
    digest.update(bytes);
  }
}
