package dev.keelson.acceptance.agents;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.DynamicTest;

/** Turns the JSON report of a Playwright run into tests with the same results. */
final class PlaywrightReport {
  private static final String COLOR = "\u001b\\[[0-9;]*m";

  private PlaywrightReport() {}

  /** A test for each spec, and a failing one for each error outside of a spec, such as that none was found. */
  static Stream<DynamicTest> tests(Path file) throws IOException {
    var report = new ObjectMapper().readTree(file.toFile());
    return Stream.concat(
        items(report, "errors").map(error -> DynamicTest.dynamicTest("Playwright", () -> fail(message(error)))),
        specs(report).map(spec -> DynamicTest.dynamicTest(title(spec), () -> check(spec))));
  }

  private static Stream<JsonNode> specs(JsonNode suite) {
    return Stream.concat(items(suite, "specs"), items(suite, "suites").flatMap(PlaywrightReport::specs));
  }

  private static String title(JsonNode spec) {
    return spec.path("file").asText() + ": " + spec.path("title").asText();
  }

  /** A skipped spec fails too: on real nodes, none has a reason to be skipped. */
  private static void check(JsonNode spec) {
    var result = spec.at("/tests/0/results/0");
    var status = result.path("status").asText("not run");
    if (!status.equals("passed")) {
      var details = Stream.concat(items(result, "errors").map(PlaywrightReport::message),
          items(result, "attachments").map(attachment -> attachment.path("path").asText()));
      fail(title(spec) + ": " + status + "\n" + details.collect(joining("\n")));
    }
  }

  private static String message(JsonNode error) {
    return error.path("message").asText().replaceAll(COLOR, "");
  }

  private static Stream<JsonNode> items(JsonNode parent, String field) {
    return StreamSupport.stream(parent.path(field).spliterator(), false);
  }
}
