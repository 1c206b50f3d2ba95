package dev.keelson.orchestrator.controller.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.liveness.Reachability;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossDetectorTest {
  private long nanos;

  /** A result alone is this server's own, and a number lets seconds pass. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      dead                  | true  | ANSWERS 600 SILENT ask b=SILENT 1 SILENT
      earlier heartbeat     | true  | ANSWERS heartbeat SILENT ask b=SILENT c=UNKNOWN 1 SILENT
      one probe             | false | ANSWERS SILENT ask b=SILENT 1
      unconfirmed           | false | ANSWERS SILENT ask b=UNKNOWN 1 SILENT
      never reachable       | false | SILENT ask b=SILENT 1 SILENT
      answers a peer        | false | ANSWERS SILENT ask b=SILENT 1 SILENT c=ANSWERS SILENT ask b=SILENT 1 SILENT
      reaches the API       | false | ANSWERS SILENT ask b=SILENT heartbeat 1 SILENT ask b=SILENT 1 SILENT
      returned              | false | ANSWERS SILENT ask b=SILENT 1 SILENT ANSWERS
      local error           | false | ANSWERS SILENT ask b=SILENT 1 UNKNOWN SILENT
      earlier inquiry       | false | ANSWERS SILENT ask ANSWERS SILENT b=SILENT 1 SILENT
      observer stalls       | false | ANSWERS SILENT ask b=SILENT 1 SILENT 4
      observer stalled      | false | ANSWERS SILENT ask b=SILENT 4 SILENT 1 SILENT
      confirmed after stall | true  | ANSWERS SILENT 4 SILENT ask b=SILENT 1 SILENT
      network returns       | false | ANSWERS SILENT ask 3 SILENT 3 SILENT 3 SILENT 3 SILENT b=SILENT 1 SILENT
      """)
  void a_machine_is_dead_only_with_complete_and_fresh_evidence(String name, boolean dead, String steps) {
    var detector = new LossDetector(() -> nanos);
    long inquiry = 0;
    for (var step : steps.split(" ", -1)) {
      if (step.equals("ask")) {
        inquiry = detector.inquiry().orElse(inquiry);
      } else if (step.equals("heartbeat")) {
        detector.heartbeat();
      } else if (step.contains("=")) {
        detector.answered(inquiry, Map.of(step.substring(0, 1), Reachability.valueOf(step.substring(2))));
      } else if (Character.isDigit(step.charAt(0))) {
        nanos += Duration.ofSeconds(Long.parseLong(step)).toNanos();
      } else {
        detector.probed(Reachability.valueOf(step));
      }
    }
    assertEquals(dead, detector.loss().isPresent(), name);
  }
}
