package dev.keelson.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How {@code ./dev test} judges the reports of a run. */
final class ReportsScriptTest {
  private static final Path SCRIPT = Path.of("..", "scripts", "reports.sh").toAbsolutePath();
  private static final String TIMEOUT = "dev.keelson.acceptance.cluster.OutOfTime";
  private static final String WRONG_ANSWER = "org.opentest4j.AssertionFailedError";
  private static final String PASSED = "  <testcase name=\"works\" time=\"1\"/>\n";

  @TempDir
  private Path checkout;

  @Test
  void a_skipped_test_is_listed_with_its_reason_and_fails_only_in_ci() throws Exception {
    report("a.PodsIT", PASSED + testCase("skipped", "org.opentest4j.TestAbortedException", "Assumption failed: root"));
    assertEquals("skipped: a.PodsIT case: root\n1 passed, 0 failed, 1 skipped\nexit 0\n", run("summary start 0"));
    assertEquals("exit 1\n", run("CI=true summary start 0 >/dev/null"));
  }

  @Test
  void a_class_that_was_skipped_in_its_set_up_counts_as_skipped() throws Exception {
    report("a.PodsIT", "");
    assertEquals("0 passed, 0 failed, 1 skipped\nexit 1\n", run("CI=true summary start 0 | tail -n 1"));
  }

  @Test
  void a_failure_counts_although_the_totals_of_its_report_omit_it() throws Exception {
    report("a.PodsIT", PASSED + testCase("error", "java.lang.IllegalStateException", "tear-down"));
    assertEquals("failed: a.PodsIT case: java.lang.IllegalStateException\n1 passed, 1 failed, 0 skipped\nexit 1\n",
        run("summary start 0"));
  }

  @Test
  void a_failure_is_listed_with_its_message() throws Exception {
    report("a.GoldenIT", comparison("1", "2"));
    assertEquals("failed: a.GoldenIT case: " + WRONG_ANSWER + " expected: <1> but was: <2>\nexit 0\n",
        run("summary start 0 | sed -n 1p || true"));
  }

  @Test
  void long_texts_are_listed_from_where_they_differ() throws Exception {
    var same = "x".repeat(60);
    report("a.GoldenIT", comparison(same.repeat(10) + "1", same.repeat(10) + "2"));
    assertEquals("from character 541, expected: <" + same + "1> but was: <" + same + "2>\nexit 0\n",
        run("summary start 0 | grep -o 'from.*' || true"));
  }

  @Test
  void what_a_test_prints_is_no_result() throws Exception {
    report("a.ReportTest", "  <testcase name=\"prints\">\n    <system-out><![CDATA[a report:\n" + PASSED
        + "    <failure type=\"x\"/>\n]]></system-out>\n  </testcase>\n" + PASSED);
    assertEquals("2 passed, 0 failed, 0 skipped\nexit 0\n", run("summary start 0"));
  }

  @Test
  void an_acceptance_test_that_ran_out_of_time_is_tried_again() throws Exception {
    report("a.kube.ApiIT", PASSED + testCase("failure", TIMEOUT, "not within 60 s"));
    assertEquals("a.kube.ApiIT\nexit 0\n", run("timed_out_classes start"));
  }

  @Test
  void a_timeout_is_recognized_behind_the_seed_of_its_test() throws Exception {
    var failure = """
          <testcase name="case">
            <failure message="replay with -Dseed=-7: %s: not there" type="java.lang.AssertionError"/>
          </testcase>
        """;
    report("a.PodsIT", failure.formatted(TIMEOUT));
    assertEquals("a.PodsIT\nexit 0\n", run("timed_out_classes start"));
    report("a.PodsIT", failure.formatted(WRONG_ANSWER));
    assertEquals("exit 0\n", run("timed_out_classes start"));
  }

  @Test
  void a_client_that_gave_up_is_a_timeout_unless_that_was_expected() throws Exception {
    report("a.GoldenIT", comparison("OK", "Error: context deadline exceeded"));
    assertEquals("a.GoldenIT\nexit 0\n", run("timed_out_classes start"));
    report("a.GoldenIT", comparison("Error: context deadline exceeded 1", "Error: context deadline exceeded"));
    assertEquals("exit 0\n", run("timed_out_classes start"));
  }

  @Test
  void a_wrong_answer_beside_a_timeout_is_final() throws Exception {
    report("a.kube.ApiIT", testCase("failure", WRONG_ANSWER, "404") + testCase("failure", TIMEOUT, "not within 60 s"));
    assertEquals("exit 0\n", run("timed_out_classes start"));
  }

  @ParameterizedTest
  @CsvSource({"a.store.StoreTest", "a.faults.FaultsIT", "a.differential.DifferentialIT", "a.v2.V2DifferentialIT",
      "a.history.LinearizabilityIT"})
  void unit_tests_and_checkers_get_no_second_try(String name) throws Exception {
    report(name, testCase("failure", TIMEOUT, "not within 60 s"));
    assertEquals("exit 0\n", run("timed_out_classes start"));
  }

  private static String comparison(String expected, String actual) {
    return """
          <testcase name="case">
            <failure message="expected: &lt;%s&gt; but was: &lt;%s&gt;" type="%s"/>
          </testcase>
        """.formatted(expected, actual, WRONG_ANSWER);
  }

  private static String testCase(String element, String type, String message) {
    return """
          <testcase name="case" time="1">
            <%1$s type="%2$s"><![CDATA[%2$s: %3$s
        at somewhere
        ]]></%1$s>
          </testcase>
        """.formatted(element, type, message);
  }

  private void report(String name, String cases) throws IOException {
    var reports = Files.createDirectories(checkout.resolve("acceptance/target/failsafe-reports"));
    Files.writeString(reports.resolve("TEST-" + name + ".xml"),
        "<testsuite name=\"" + name + "\" errors=\"0\" failures=\"0\">\n" + cases + "</testsuite>");
  }

  private String run(String command) throws IOException {
    var builder = new ProcessBuilder("bash", "-o", "pipefail", "-c",
        "unset CI; touch -d yesterday start; source \"$0\"; " + command + "; echo exit $?", SCRIPT.toString());
    try (var output = builder.directory(checkout.toFile()).redirectErrorStream(true).start().getInputStream()) {
      return new String(output.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
