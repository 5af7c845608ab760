package io.multiraft.node.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Token files in various text formats. */
class TokenFileTest {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  @TempDir private Path directory;

  private TokenFile save(String text, String charset) throws Exception {
    Path file = directory.resolve("token");
    Files.write(file, text.getBytes(Charset.forName(charset)));
    return new TokenFile(Optional.of(file));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8", "UTF-16LE", "UTF-16BE"})
  void acceptsAllTextFormats(String charset) throws Exception {
    for (String end : new String[] {"", "\n", "\r\n", " \t\r\n\r\n"}) {
      for (String mark : new String[] {"", BYTE_ORDER_MARK}) {
        TokenFile token = save(mark + "s3cret" + end, charset);
        assertThat(token.matches("s3cret")).isTrue();
        assertThat(token.matches("s3cre")).isFalse();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'one\ntwo', UTF-8, several lines",
    "'one\r\ntwo\r\n', UTF-16, several lines",
    "' \n', UTF-8, is empty",
    "schlüssel, UTF-8, use ASCII only",
    "schlüssel, ISO-8859-1, save it as UTF-8",
  })
  void whatCannotMatchIsRefusedByFileAndCause(String text, String charset, String cause) {
    assertThatThrownBy(() -> save(text, charset))
        .hasMessageContaining(directory.resolve("token").toString())
        .hasMessageContaining(cause);
  }

  /** A Secret that is mounted without subPath is a directory. */
  @Test
  void namesADirectoryThatIsGivenAsTheFile() {
    assertThatThrownBy(() -> new TokenFile(Optional.of(directory)))
        .hasMessage("token file " + directory + " is a directory");
  }
}
