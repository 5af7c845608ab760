package io.multiraft.operator.cluster.certificates;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The short names of groups' Services, {@code <group>} and {@code <group>.<namespace>}, which no
 * wildcard covers: OpenSSL wants two dots behind one. They are spread over certificates that stay
 * small enough for a handshake and as they are while other groups come and go. Pure.
 */
final class ServiceNames {
  /** Their certificates are to fit into one Secret with all others of the nodes. */
  private static final int MAX_SERVICES = 4_000;

  /** Names may be 127 characters long, and the Secret 1 MiB. */
  private static final int MAX_CHARACTERS = 240_000;

  private static final int MAX_SECRET_BYTES = 1 << 20;

  /** The most that the certificate for clients who ask for no name takes, with its key. */
  private static final int BYTES_WITHOUT_DOT = 45_000;

  /** A Service's share of a certificate and its key, besides its names; and that of all. */
  private static final int BYTES_EACH = 40;

  private static final int MAX_BYTES_OF_ALL = 100_000;

  private static final int SERVICES_EACH = 64;

  /** Some clients, as Java's, ask for no name without a dot, and all see the same certificate. */
  private static final int MAX_WITHOUT_DOT = 500;

  private ServiceNames() {}

  /**
   * The host names for each certificate.
   *
   * @param some a result of {@link #thatFit}
   */
  static List<List<String>> spread(List<String> some) {
    int certificates = 1;
    while (certificates * SERVICES_EACH < some.size()) {
      certificates *= 2; // seldom, since it changes all of them
    }
    List<List<String>> spread =
        new ArrayList<>(Stream.generate(ArrayList<String>::new).limit(certificates).toList());
    for (String service : some) {
      List<String> names = spread.get(Math.floorMod(service.hashCode(), certificates));
      names.add(service);
      names.add(group(service));
    }
    return some.isEmpty() ? List.of() : spread;
  }

  /**
   * Those for which there is room: clients of others use a name that a wildcard covers.
   *
   * @param services {@code <group>.<namespace>}
   * @param usedBytes of the Secret, by everything else
   */
  static List<String> thatFit(Collection<String> services, int usedBytes) {
    int reserved = BYTES_WITHOUT_DOT + Math.min(BYTES_EACH * services.size(), MAX_BYTES_OF_ALL);
    int beforeBase64 = (MAX_SECRET_BYTES - reserved - usedBytes) / 4 * 3;
    int room = Math.min(MAX_CHARACTERS, beforeBase64);
    List<String> some = new ArrayList<>();
    int characters = 0;
    for (String service : new TreeSet<>(services)) {
      characters += service.length() + group(service).length();
      if (some.size() == MAX_SERVICES || characters > room) {
        break;
      }
      some.add(service);
    }
    return some;
  }

  /** For clients that ask for no name. */
  static List<String> withoutDot(Collection<String> services) {
    return new TreeSet<>(services)
        .stream().map(ServiceNames::group).distinct().limit(MAX_WITHOUT_DOT).toList();
  }

  private static String group(String service) {
    return service.substring(0, service.indexOf('.'));
  }
}
