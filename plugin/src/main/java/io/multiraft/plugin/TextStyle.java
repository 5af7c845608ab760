package io.multiraft.plugin;

import java.util.regex.Pattern;
import picocli.CommandLine.Help.Ansi;

/** Colours on a terminal; none in files and pipes, or if NO_COLOR is set. */
enum TextStyle {
  GOOD("32"),
  BUSY("33"),
  BAD("31;1"),
  NAME("1"),
  FAINT("2");

  private static final String ESCAPE = "\u001b[";

  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\t]]");

  private final String code;

  TextStyle(String code) {
    this.code = code;
  }

  /** Replaces the characters of foreign text that a terminal would take for commands. */
  static String printable(String text) {
    return CONTROL.matcher(text).replaceAll("?");
  }

  String on(String text) {
    return Ansi.AUTO.enabled() && !text.isEmpty()
        ? ESCAPE + code + "m" + text + ESCAPE + "0m"
        : text;
  }

  /** Padded with spaces to {@code width}. */
  String on(String text, int width) {
    return on(text) + " ".repeat(Math.max(0, width - text.length()));
  }
}
