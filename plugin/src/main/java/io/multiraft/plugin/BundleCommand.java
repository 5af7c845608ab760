package io.multiraft.plugin;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;

/** Collects what support needs to find a problem. */
@Command(
    name = "bundle",
    description = {
      "Writes a zip file for support: resources, events, logs and the state of the nodes.",
      "It contains no Secrets and no data of groups. Review it before you send it."
    })
final class BundleCommand implements Callable<Integer> {
  private static final int KIB = 1_024;

  @ParentCommand private KubectlRaft raft;
  @Spec private CommandSpec spec;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "File to write. Default: multiraft-DATE-TIME.zip")
  private Path file;

  @Override
  public Integer call() throws IOException {
    Kubectl kubectl = raft.kubectl();
    Resources resources = Resources.read(kubectl, raft.scope());
    if (file == null) {
      String now =
          LocalDateTime.now(ZoneId.systemDefault())
              .format(DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss"));
      file = Path.of("multiraft-" + now + ".zip");
    }
    PrintWriter out = spec.commandLine().getOut();
    OutputFile.Content content =
        zip -> {
          try (Bundle bundle = new Bundle(zip)) {
            new BundleCollector(kubectl, resources, raft.scope(), bundle).run();
            bundle.problems().forEach(problem -> out.println("Not included: " + problem));
          }
        };
    try {
      if (OutputFile.isReplaceable(file)) {
        OutputFile.replace(file, content);
      } else {
        content.writeTo(file); // a link, pipe or device must stay what it is
      }
    } catch (IOException e) {
      throw CommandFailure.cannotWrite(file, e);
    }
    out.printf("Wrote %s: %,d KiB%n", file, (Files.size(file) + KIB - 1) / KIB);
    return 0;
  }
}
