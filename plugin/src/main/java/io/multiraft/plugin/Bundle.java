package io.multiraft.plugin;

import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A zip file of text files. Replaces known secrets wherever they appear, and lists what could not
 * be collected.
 */
final class Bundle implements Closeable {
  private final ZipOutputStream zip;
  private final List<String> problems = new ArrayList<>();
  private final List<String> secrets = new ArrayList<>();

  /** Reads the content of a file; may throw a {@link CommandFailure}. */
  interface Content {
    byte[] bytes();
  }

  Bundle(Path file) throws IOException {
    this.zip = new ZipOutputStream(Files.newOutputStream(file));
  }

  /** Replaces this text in all files that are added from now on. */
  void redact(String secret) {
    if (!secret.isEmpty()) {
      secrets.add(secret);
    }
  }

  /** Adds a file, or records why it cannot be read. */
  void add(String name, Content content) throws IOException {
    byte[] bytes;
    try {
      bytes = content.bytes();
    } catch (CommandFailure e) {
      leaveOut(name, e);
      return;
    }
    String text = new String(bytes, StandardCharsets.UTF_8);
    for (String secret : secrets) {
      text = text.replace(secret, "(hidden)");
    }
    zip.putNextEntry(new ZipEntry(name));
    zip.write(text.getBytes(StandardCharsets.UTF_8));
    zip.closeEntry();
  }

  /** Records why a file is missing. */
  void leaveOut(String name, CommandFailure why) {
    problems.add(name + ": " + why.getMessage());
  }

  /** The files that could not be read, each with the reason. */
  List<String> problems() {
    return problems;
  }

  @Override
  public void close() throws IOException {
    if (!problems.isEmpty()) {
      zip.putNextEntry(new ZipEntry("missing.txt"));
      zip.write((String.join("\n", problems) + "\n").getBytes(StandardCharsets.UTF_8));
      zip.closeEntry();
    }
    zip.close();
  }
}
