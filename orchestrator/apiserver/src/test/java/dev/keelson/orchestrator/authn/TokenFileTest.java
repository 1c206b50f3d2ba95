package dev.keelson.orchestrator.authn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.user.User;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The file of {@code --token-auth-file} as people save it. */
class TokenFileTest {
  private static final List<String> API = List.of("api");
  private static final Optional<User> ADMIN = Optional.of(new User("admin", "1", List.of("a", "b"), Map.of()));

  private final List<String> warnings = new ArrayList<>();

  private StaticTokens parse(String text) throws IOException {
    return StaticTokens.parse(new TextFile("token.csv", text), API, warnings::add);
  }

  private static Optional<User> user(StaticTokens tokens, String token) {
    return tokens.authenticate(token, API).map(found -> found.user());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void the_first_token_is_valid_after_a_byte_order_mark(Charset encoding, @TempDir Path directory) throws IOException {
    var file = Files.writeString(directory.resolve("token.csv"), "\uFEFFt,admin,1,\"a,b\"\r\n", encoding);
    assertEquals(ADMIN, user(StaticTokens.read(file, API), "t"));
  }

  @ParameterizedTest
  @ValueSource(strings = {" t , admin,\t1, \"a, b\" ", "t\u00a0,\u00a0admin,1,\"a,b,\"",
      "\n  \n,,,\n\"t\",\"admin\",\"1\",\"a,b\",,\n", "# token, \"user\", uid\n#note\nt,admin,1,\"a,b\"\n#"})
  void blanks_empty_rows_and_comments_do_not_count(String text) throws IOException {
    assertEquals(ADMIN, user(parse(text), "t"));
    assertEquals(List.of(), warnings);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"secret;u;1|not semicolons", "secret;u;1;\"a,b\"|not semicolons",
      "\"secret\";\"u\"|not semicolons", "secret,u|at least 3 columns", "secret,u,1,\"a|missing \"",
      "secret,u,1,\u201ca,b\u201d|typographic quotation mark", "```|code fence"})
  void an_error_names_line_and_cause_but_not_the_token(String line, String cause) {
    var message = String.valueOf(assertThrows(IOException.class, () -> parse("t,u,1\n\n" + line)).getMessage());
    assertTrue(message.startsWith("token.csv, line 3: ") && message.contains(cause), message);
    assertFalse(message.contains("secret"), message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"'#x,u,1'|'#x'|starts with #", "token,user,uid|token|header",
      "x,u,1,a,b|x|after the fourth", "t,v,2|t|same token", "a b,v,2|a b|cannot send"})
  void a_doubtful_line_keeps_its_meaning_and_gets_a_warning(String line, String token, String doubt)
      throws IOException {
    assertTrue(user(parse("t,u,1\n" + line), token).isPresent());
    assertTrue(warnings.getFirst().startsWith("token.csv, line 2: ") && warnings.getFirst().contains(doubt));
  }

  @Test
  void an_empty_file_gets_a_warning() throws IOException {
    var _ = parse("");
    assertEquals(List.of("token.csv: the file contains no tokens"), warnings);
  }
}
