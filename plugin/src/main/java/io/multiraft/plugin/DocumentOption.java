package io.multiraft.plugin;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.PrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter.Indenter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Option;

/** The option of commands that can print a document for scripts in place of text for people. */
final class DocumentOption {
  private static final Indenter INDENTER = new DefaultIndenter("  ", "\n");

  enum Format {
    JSON {
      @Override
      ObjectWriter writer() {
        return new ObjectMapper()
            .writer(
                new DefaultPrettyPrinter(
                        Separators.createDefaultInstance()
                            .withObjectFieldValueSpacing(Separators.Spacing.AFTER)
                            .withObjectEmptySeparator("")
                            .withArrayEmptySeparator(""))
                    .withArrayIndenter(INDENTER)
                    .withObjectIndenter(INDENTER));
      }
    },
    YAML {
      @Override
      ObjectWriter writer() {
        return new ObjectMapper(
                YAMLFactory.builder()
                    .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
                    .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                    .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS)
                    .build())
            .writer();
      }
    };

    abstract ObjectWriter writer();

    /** As users type it. */
    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Print a document for scripts: ${COMPLETION-CANDIDATES}.")
  private Format format;

  boolean isPresent() {
    return format != null;
  }

  /** Prints one of the {@link OutputDocuments}. */
  void print(Object document, PrintWriter out) {
    try {
      out.println(format.writer().writeValueAsString(document).stripTrailing());
      out.flush();
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The same for a document that others follow, which YAML must separate. */
  void printSample(Object document, PrintWriter out) {
    if (format == Format.YAML) {
      out.println("---");
    }
    print(document, out);
  }

  /** Prints one of a stream of documents: a line of JSON, or a document of a YAML stream. */
  void printNext(Object document, PrintWriter out) {
    try {
      out.println(
          switch (format) {
            case JSON -> format.writer().with((PrettyPrinter) null).writeValueAsString(document);
            case YAML -> "---\n" + format.writer().writeValueAsString(document).stripTrailing();
          });
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(e);
    }
  }
}
