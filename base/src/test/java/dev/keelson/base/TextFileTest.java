package dev.keelson.base;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFileTest {
  private static final String TEXT = "name: b\u00fccher \ud83d\ude00\n\nport: 1\n";

  private static String refusal(byte[] bytes) {
    return String.valueOf(assertThrows(IOException.class, () -> TextFile.decode("f", bytes)).getMessage());
  }

  private static String refusal(Path file) {
    return String.valueOf(assertThrows(IOException.class, () -> TextFile.read(file)).getMessage());
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, false", "UTF-16LE, true", "UTF-16BE, false", "UTF-16BE, true",
      "UTF-32LE, true", "UTF-32BE, true"})
  void every_encoding_and_line_end_gives_the_same_text(Charset encoding, boolean marked) throws IOException {
    for (var end : List.of("\n", "\r\n", "\r")) {
      var saved = (marked ? "\uFEFF" : "") + TEXT.replace("\n", end);
      assertEquals(TEXT, TextFile.decode("f", saved.getBytes(encoding)).text());
      assertEquals(TEXT + TEXT, TextFile.decode("f", (saved + saved).getBytes(encoding)).text());
    }
  }

  @Test
  void another_encoding_is_refused_at_its_line_unless_only_comments_have_it() throws IOException {
    assertTrue(refusal("a: 1\r\nb: \u00fc\r\n".getBytes(ISO_8859_1)).startsWith("f, line 2: invalid UTF-8: "));
    assertEquals("# \uFFFD\na: 1 # \uFFFD",
        TextFile.decode("f", "# \u00fc\na: 1 # \u00fc".getBytes(ISO_8859_1)).text());
  }

  @Test
  void a_line_that_powershell_has_appended_is_refused() {
    assertTrue(refusal("token,user,1\r\nt\0,\0".getBytes(UTF_8)).startsWith("f, line 2: a NUL character"));
  }

  @Test
  void truncated_utf16_is_refused() {
    var bytes = "a\nbc".getBytes(UTF_16);
    assertTrue(refusal(Arrays.copyOf(bytes, bytes.length - 1)).startsWith("f, line 2: invalid UTF-16BE"));
  }

  @Test
  void a_path_that_is_no_readable_file_is_named(@TempDir Path directory) throws IOException {
    var file = directory.resolve("f");
    assertEquals("open " + file + ": no such file or directory", refusal(file));
    assertEquals("", TextFile.textIfExists(file));
    assertEquals("read " + directory + ": is a directory", refusal(directory));
    Files.write(file, new byte[TextFile.BYTES_MAX + 1]);
    assertEquals("read " + file + ": larger than 32 MiB; check the path", refusal(file));
    assertEquals("open " + file + "/g: not a directory", refusal(file.resolve("g")));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', ignoreLeadingAndTrailingWhitespace = false, value = {
      "b:\u00a01|a no-break space (U+00A0): use a plain space",
      "b\u200b: 1|an invisible character (U+200B): remove it",
      "b: \u201c1\u201d|a typographic quotation mark (U+201C): use straight quotes",
      "\u2013 b|a typographic dash (U+2013): type it again as plain ASCII",
      "b\uff1a 1|a full-width character (U+FF1A): type it again as plain ASCII",
      "\tb: 1|a tab in its indentation: use spaces",
      "```yaml|a Markdown code fence: remove it"})
  void an_error_names_the_character_that_is_hard_to_see(String line, String problem) {
    var file = new TextFile("f", "a: 1 # \u201ccomment\u201d\n" + line + "\nc: 1\n");
    assertEquals("f, line 3: wrong; line 2 has " + problem, file.error(3, "wrong").getMessage());
    assertEquals("f, line 2: wrong; line 2 has " + problem, file.error(0, "wrong").getMessage());
  }

  @Test
  void an_error_in_plain_text_has_only_its_cause() {
    assertEquals("f, line 1: wrong", new TextFile("f", TEXT).error(1, "wrong").getMessage());
    assertEquals("f: wrong", new TextFile("f", TEXT).error(0, "wrong").getMessage());
  }
}
