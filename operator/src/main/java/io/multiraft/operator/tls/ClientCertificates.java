package io.multiraft.operator.tls;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;

/**
 * What nodes are told of the certificates of groups' clients, in a file that they mount (its format
 * stands in docs/security.md): by a group's uid when the oldest begins that still counts. Groups
 * without a line take each certificate with their uid. Those of operators before uids were in them
 * are taken by groups with a line only, or by all while nobody knows which groups there were.
 *
 * @param notBefore by uid
 * @param takesAllWithoutUid whether that is so
 */
public record ClientCertificates(Map<String, Instant> notBefore, boolean takesAllWithoutUid) {
  /** So many lines have room in a Secret beside the certificates of the nodes. */
  private static final int MAX_LINES = 8_000;

  /** What is left to {@link #withdrawn}. */
  private static final int MAX_GROUPS = 6_000;

  private static final String ANY = "*";
  private static final String HEADER =
      "# Client certificates of a group (uid) count if they begin at this time or later.\n";

  /** Of a new cluster. */
  public static final ClientCertificates NONE = new ClientCertificates(Map.of(), false);

  /** Of a cluster whose groups may have clients with certificates without a uid. */
  public static final ClientCertificates ANY_WITHOUT_UID = new ClientCertificates(Map.of(), true);

  public ClientCertificates {
    notBefore = Map.copyOf(notBefore);
  }

  /** Reads what {@link #text} has written; what is missing or no such text says nothing. */
  public static ClientCertificates read(String text) {
    Map<String, Instant> notBefore = new TreeMap<>();
    boolean takesAll = text.isEmpty();
    for (String line : text.lines().filter(one -> !one.startsWith("#")).toList()) {
      String[] words = line.split(" ");
      if (words[0].equals(ANY)) {
        takesAll = true;
        continue;
      }
      try {
        notBefore.put(words[0], Instant.parse(words[1]));
      } catch (DateTimeException | ArrayIndexOutOfBoundsException e) {
        return ANY_WITHOUT_UID;
      }
    }
    return new ClientCertificates(notBefore, takesAll);
  }

  /** What the nodes read. */
  public String text() {
    StringBuilder text = new StringBuilder(HEADER);
    if (takesAllWithoutUid) {
      text.append(ANY).append(" -\n");
    }
    new TreeMap<>(notBefore)
        .forEach((uid, begin) -> text.append(uid).append(' ').append(begin).append('\n'));
    return text.toString();
  }

  /**
   * Certificates without a uid are for groups that exist now, each for the one that was there when
   * it was issued.
   *
   * @param created by uid
   */
  public ClientCertificates withGroups(Map<String, Instant> created) {
    if (created.size() + notBefore.size() > MAX_GROUPS) {
      return this;
    }
    Map<String, Instant> all = new TreeMap<>();
    created.forEach(
        (uid, since) -> all.put(uid, Authority.begin(since.minus(1, ChronoUnit.MINUTES))));
    all.putAll(notBefore);
    return new ClientCertificates(all, false);
  }

  /** Whether there is no room for another line. */
  public boolean isFull() {
    return notBefore.size() >= MAX_LINES;
  }

  /** Those of a group that were issued before now count no more. */
  public ClientCertificates withdrawn(String groupUid, Instant now) {
    if (isFull()) {
      return this;
    }
    Map<String, Instant> all = new TreeMap<>(notBefore);
    all.put(groupUid, Authority.begin(now));
    return new ClientCertificates(all, takesAllWithoutUid);
  }

  /** Whether a certificate of a group counts no more, while one that is issued now would. */
  public boolean needsReplacement(String groupUid, Credential credential, Instant now) {
    Instant earliest = notBefore.getOrDefault(groupUid, Instant.MIN);
    return credential.certificate().getNotBefore().toInstant().isBefore(earliest)
        && !Authority.begin(now).isBefore(earliest);
  }

  /** A group is gone, and its uid never comes again. */
  public ClientCertificates without(String groupUid) {
    if (!notBefore.containsKey(groupUid)) {
      return this;
    }
    Map<String, Instant> others = new TreeMap<>(notBefore);
    others.remove(groupUid);
    return new ClientCertificates(others, takesAllWithoutUid);
  }
}
