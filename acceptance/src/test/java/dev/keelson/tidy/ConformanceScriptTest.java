package dev.keelson.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The harness of {@code ./dev conformance}, in a copy, with a suite whose results each test chooses. */
final class ConformanceScriptTest {
  private static final Path CHECKOUT = Path.of("..").toAbsolutePath().normalize();
  private static final String PAGE = "docs/reference/conformance.md";

  /** The sample suite needs no packages, product or namespaces. */
  private static final String DEV = """
      say() { echo "$*" >&2; }; die() { say "$*"; exit 1; }
      source conformance/harness/command.sh
      debian_keyring=none
      for name in debian_mirror need_packages need_product need_jdk prepare_reference; do eval "$name() { :; }"; done
      in_namespaces() { "$@"; }
      """;

  @TempDir
  private Path copy;

  @BeforeEach
  void copyTheHarness() {
    var copied = bash("""
        mkdir -p conformance/suites docs/reference
        cp -r '%1$s/conformance/harness' conformance; cp '%1$s/README.md' .
        sed '/^| `/d' '%1$s/%2$s' >%2$s
        printf 'other sample: It is obsolete.\\n  old\\nother: Only there.\\n  b\\n' >conformance/not-applicable.txt
        """.formatted(CHECKOUT, PAGE));
    assertEquals(0, copied.exit(), copied::toString);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "passed a passed b   |             | 0 | 2 passed, 0 failed, 0 not applicable",
      "passed a failed b   |             | 1 | 1 passed, 1 failed, 0 not applicable",
      "passed a skipped b  |             | 1 | 1 passed, 1 failed, 0 not applicable",
      "passed a failed old |             | 0 | 1 passed, 0 failed, 1 not applicable",
      "passed a failed old | --reference | 0 | 1 passed, 0 failed, 1 not applicable",
      "passed a passed old | --reference | 1 | 1 passed, 1 failed, 0 not applicable",
      "passed a            |             | 1 | expected at least 2 tests"})
  void only_applicable_tests_decide(String results, String option, int exit, String summary) throws IOException {
    define("run() { printf '%s\\t%s\\n' " + results + " | record; }");
    expect(exit, summary, conformance(option == null ? "" : option));
  }

  @Test
  void a_run_that_breaks_off_or_finds_no_test_fails() throws IOException {
    define("run() { check true true; false; }");
    expect(1, "the run broke off", conformance(""));
    define("run() { check true true; }");
    expect(1, "0 passed", conformance("--only=nothing"));
  }

  @Test
  void a_check_fails_at_its_first_failed_command() throws IOException {
    define("""
        early() { false; true; }; other_text() { prints a echo b; }; no_failure() { refuses a echo a; }
        run() { check early other_text no_failure true; }""");
    expect(1, "1 passed, 3 failed", conformance(""));
  }

  @Test
  void a_build_is_kept_only_if_it_was_complete() throws IOException {
    define("""
        build() { echo >>../../../builds; test -e ../../../fixed; true; }
        prepare() { cached sample build; }; run() { check true true; }""");
    expect(1, "failed before its tests", conformance(""));
    Files.createFile(copy.resolve("fixed"));
    expect(0, "2 passed", conformance(""));
    expect(0, "2 passed", conformance(""));
    assertEquals(2, Files.readAllLines(copy.resolve("builds")).size());
  }

  @Test
  void a_suite_whose_packages_cannot_be_installed_is_skipped() throws IOException {
    define("need_packages() { die no; }; prepare() { need_installed a:b; }; run() { check true true; }");
    expect(3, "skipped: Debian packages are missing", conformance(""));
  }

  @Test
  void a_whole_run_replaces_its_row_and_the_line_in_the_readme() throws IOException {
    define("run() { check true true true; }");
    conformance("--no-page");
    assertFalse(Files.readString(copy.resolve(PAGE)).contains("`sample`"));
    conformance("");
    define("run() { check true false old; }");
    conformance("");
    assertEquals("| `sample` | A sample | 1.0 | 1 | 1 | 1 |\n", bash("grep '^| `' " + PAGE).out());
    assertTrue(Files.readString(copy.resolve(PAGE)).contains("| other sample | 1 | It is obsolete. |"));
    assertTrue(Files.readString(copy.resolve("README.md")).contains("passed: 1, failed: 1, not applicable: 1."));
  }

  @Test
  void an_unknown_suite_is_refused_with_the_known_ones() throws IOException {
    define("");
    expect(1, "there is no suite 'simple'; choose from: sample", conformance("simple"));
  }

  private void define(String functions) throws IOException {
    Files.writeString(copy.resolve("conformance/suites/sample.sh"),
        "title='A sample' needs=store tests_min=2; prepare() { :; }; versions() { echo 1.0; }\n" + functions + "\n");
  }

  private Ran conformance(String arguments) {
    return bash(DEV + "conformance " + arguments);
  }

  private Ran bash(String script) {
    var command = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script).directory(copy.toFile());
    command.environment().put("XDG_CACHE_HOME", copy.toString());
    return Ran.of(command, Duration.ofMinutes(2), "the harness");
  }

  private static void expect(int exit, String text, Ran ran) {
    assertEquals(exit, ran.exit(), ran::toString);
    assertTrue((ran.out() + ran.err()).contains(text), ran::toString);
  }
}
