package dev.keelson.agent.pod.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnsentReportsTest {
  private static final ObjectKey KEY = new ObjectKey("ns", "p");

  @TempDir
  private Path directory;

  private static Report report(String state) throws IOException {
    var status = new ObjectMapper().readTree("{\"containerStatuses\": [{\"state\": {\"" + state + "\": {}}}]}");
    return new Report("u1", PodStatus.of(status), false);
  }

  @Test
  void how_a_container_ended_is_known_until_the_api_knows_it() throws IOException {
    var reports = UnsentReports.open(directory);
    var ended = report("terminated");
    reports.save(KEY, ended);
    assertEquals(Map.of(KEY, ended), UnsentReports.open(directory).loaded());
    reports.discard(ended);
    assertEquals(Map.of(), UnsentReports.open(directory).loaded());
  }

  @Test
  void a_later_report_takes_the_place_of_one_that_was_not_written() throws IOException {
    var reports = UnsentReports.open(directory);
    var ended = report("terminated");
    var running = report("running");
    reports.save(KEY, running);
    assertEquals(Map.of(), UnsentReports.open(directory).loaded());
    reports.save(KEY, ended);
    reports.save(KEY, running);
    reports.discard(ended);
    assertEquals(Map.of(KEY, running), UnsentReports.open(directory).loaded());
  }

  @Test
  void one_that_was_half_written_is_none() throws IOException {
    Files.writeString(directory.resolve("u1.json"), "{\"status\": {");
    assertEquals(Map.of(), UnsentReports.open(directory).loaded());
  }
}
