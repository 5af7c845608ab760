package io.multiraft.node.etcd;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A group's name as given by clients.
 *
 * @param namespace empty for the cluster's namespace
 */
public record GroupName(String name, Optional<String> namespace) {
  private static final Pattern IPV4 = Pattern.compile("[0-9]+\\.[0-9]+\\.[0-9]+\\.[0-9]+");
  private static final int MAX_GROUP_ID_DIGITS = 10;

  /** The longest name and namespace, with a dot between them. */
  private static final int MAX_CHARS = 2 * 253 + 1;

  /** Parses {@code <group>.<namespace>} or {@code <group>}. */
  public static Optional<GroupName> of(String text) {
    int dot = text.indexOf('.');
    if (text.length() > MAX_CHARS
        || !isLabel(text, dot + 1, text.length())
        || (dot >= 0 && !isLabel(text, 0, dot))) {
      return Optional.empty();
    }
    return Optional.of(
        dot < 0
            ? new GroupName(text, Optional.empty())
            : new GroupName(text.substring(0, dot), Optional.of(text.substring(dot + 1))));
  }

  /** Runs on every call, so without a regular expression. */
  private static boolean isLabel(String text, int start, int end) {
    for (int i = start; i < end; i++) {
      char c = text.charAt(i);
      boolean isInnerHyphen = c == '-' && i > start && i < end - 1;
      if (!(isInnerHyphen || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'))) {
        return false;
      }
    }
    return start < end;
  }

  /**
   * Parses {@code <group>.<namespace>[.anything][:port]} or {@code <group>[:port]}; empty for IP
   * addresses and invalid host names.
   */
  static Optional<GroupName> ofAuthority(String authority) {
    int colon = authority.indexOf(':');
    String host = colon < 0 ? authority : authority.substring(0, colon);
    if (IPV4.matcher(host).matches()) {
      return Optional.empty();
    }
    String[] labels = host.toLowerCase(Locale.ROOT).split("\\.", 3);
    return of(labels.length == 1 ? labels[0] : labels[0] + "." + labels[1]);
  }

  /** Parses a group id, an unsigned 32-bit number. */
  static Optional<Integer> parseGroupId(String text) {
    if (text.isEmpty() || text.length() > MAX_GROUP_ID_DIGITS) {
      return Optional.empty();
    }
    for (int i = 0; i < text.length(); i++) { // on every call, so no regular expression
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return Optional.empty();
      }
    }
    try {
      return Optional.of(Integer.parseUnsignedInt(text));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Returns {@code <group>.<namespace>}. */
  public String qualified(String clusterNamespace) {
    return name + "." + namespace.orElse(clusterNamespace);
  }

  @Override
  public String toString() {
    return namespace.map(suffix -> name + "." + suffix).orElse(name);
  }
}
