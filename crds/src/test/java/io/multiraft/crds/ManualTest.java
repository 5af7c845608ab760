package io.multiraft.crds;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links between the pages of the manual lead somewhere, and so do the classes that it names. */
class ManualTest {
  private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
  private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```|`[^`\n]*`");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern SECTION =
      Pattern.compile("(?m)^(?:#+|\\|) ([0-9]+(?:\\.[0-9]+)?)[. ]");
  private static final Pattern CITATION =
      Pattern.compile("(?i)wire protocol, sections? ([0-9.]*[0-9](?:(?:,| and) *[0-9.]*[0-9])*)");
  private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]+[A-Z][A-Za-z]+)`");

  @Test
  void linksAreValid() throws IOException {
    List<String> broken = new ArrayList<>();
    for (Path page : pages()) {
      Matcher link = LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll("code"));
      while (link.find()) {
        if (!link.group(1).matches("[a-z]+:.*") && !exists(page, link.group(1))) {
          broken.add(ROOT.relativize(page) + ": " + link.group(1));
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void classesOnPagesAboutTheCodeExist() throws IOException {
    Set<String> sources =
        sources(ROOT).stream()
            .map(file -> file.getFileName().toString().replace(".java", ""))
            .collect(Collectors.toSet());
    for (String page : List.of("architecture.md", "testing.md")) {
      String text = Files.readString(ROOT.resolve("docs").resolve(page));
      assertThat(sources)
          .as(page)
          .containsAll(CLASS.matcher(text).results().map(match -> match.group(1)).toList());
    }
  }

  /** Comments cite the wire protocol as "(wire protocol, sections 5.1 and 5.2)". */
  @Test
  void sectionsThatCommentsCiteExist() throws IOException {
    Set<String> sections =
        SECTION
            .matcher(Files.readString(ROOT.resolve("docs/wire-protocol.md")))
            .results()
            .map(match -> match.group(1))
            .collect(Collectors.toSet());
    Set<String> cited = new HashSet<>();
    for (Path source : sources(ROOT)) {
      String text = Files.readString(source).replaceAll("\n *(\\*|//)? *", " ");
      Matcher citation = CITATION.matcher(text);
      while (citation.find()) {
        cited.addAll(List.of(citation.group(1).split("(,| and) *")));
      }
    }
    assertThat(cited).hasSizeGreaterThan(20).isSubsetOf(sections);
  }

  /** Does not enter the folders in which builds and Git may delete files meanwhile. */
  private static List<Path> sources(Path folder) throws IOException {
    List<Path> sources = new ArrayList<>();
    try (DirectoryStream<Path> paths = Files.newDirectoryStream(folder)) {
      for (Path path : paths) {
        if (path.toString().endsWith(".java")) {
          sources.add(path);
        } else if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
            && !path.endsWith("target")
            && !path.endsWith(".git")) {
          sources.addAll(sources(path));
        }
      }
    }
    return sources;
  }

  private static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (String folder : List.of("", "docs", "docs/decisions", "examples", "charts/multiraft")) {
      try (Stream<Path> files = Files.list(ROOT.resolve(folder))) {
        files.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
      }
    }
    return pages;
  }

  private static boolean exists(Path from, String link) throws IOException {
    String[] parts = link.split("#", 2);
    Path target = parts[0].isEmpty() ? from : from.resolveSibling(parts[0]).normalize();
    return Files.exists(target)
        && (parts.length == 1 || anchors(Files.readString(target)).contains(parts[1]));
  }

  /** What GitHub makes of headings; a number follows those that are there already. */
  private static Set<String> anchors(String page) {
    Set<String> anchors = new HashSet<>();
    Matcher heading = HEADING.matcher(page.replaceAll("(?ms)^```.*?^```", ""));
    while (heading.find()) {
      String anchor =
          heading
              .group(1)
              .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
              .strip()
              .toLowerCase(Locale.ROOT)
              .replaceAll("[^\\p{L}\\p{N}_ -]", "")
              .replace(' ', '-');
      String unique = anchor;
      for (int copy = 1; !anchors.add(unique); copy++) {
        unique = anchor + "-" + copy;
      }
    }
    return anchors;
  }
}
