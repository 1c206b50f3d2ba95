package dev.keelson.orchestrator.controller.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.liveness.Reachability;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossDetectorTest {
  private long nanos;

  /** A result alone is this server's own, and a number lets seconds pass: with an s, as silent probes. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      dead                  | true  | ANSWERS 600 SILENT ask b=SILENT 1 SILENT
      earlier heartbeat     | true  | ANSWERS heartbeat SILENT ask b=SILENT c=UNKNOWN 1 SILENT
      one probe             | false | ANSWERS SILENT ask b=SILENT 1
      unconfirmed           | false | ANSWERS SILENT ask b=UNKNOWN 1 SILENT
      never reachable       | false | SILENT ask b=SILENT 1 SILENT
      answers a peer        | false | ANSWERS SILENT ask b=SILENT 1 SILENT c=ANSWERS SILENT b=SILENT 1 SILENT
      answers a peer later  | false | ANSWERS SILENT ask b=SILENT 600s ask c=ANSWERS 1 SILENT
      dies after partition  | true  | ANSWERS SILENT ask b=ANSWERS 600s ask b=ANSWERS heartbeat 2s ask b=SILENT
      stays off             | true  | SILENT ask b=SILENT 16s
      stays off, too early  | false | SILENT 60s ask b=SILENT 14s
      behind a firewall     | false | ANSWERS SILENT ask b=SILENT 5s heartbeat ask b=SILENT 14s heartbeat 14s
      dies behind it        | true  | ANSWERS SILENT ask b=SILENT 5s heartbeat ask b=SILENT 16s
      new leader            | true  | ANSWERS SILENT ask b=SILENT 4s leads
      late leader           | false | ANSWERS SILENT ask b=SILENT 60s leads 14s
      late leader listened  | true  | ANSWERS SILENT ask b=SILENT 600s leads 16s
      reaches the API       | false | ANSWERS SILENT ask b=SILENT heartbeat 1 SILENT ask b=SILENT 1 SILENT
      returned              | false | ANSWERS SILENT ask b=SILENT 1 SILENT ANSWERS
      local error           | false | ANSWERS SILENT ask b=SILENT 1 UNKNOWN SILENT
      earlier inquiry       | false | ANSWERS SILENT ask ANSWERS SILENT b=SILENT 1 SILENT
      observer stalls       | false | ANSWERS SILENT ask b=SILENT 1 SILENT 4
      observer stalled      | false | ANSWERS SILENT ask b=SILENT 4 SILENT 1 SILENT
      confirmed after stall | true  | ANSWERS SILENT 4 SILENT ask b=SILENT 1 SILENT
      network returns       | false | ANSWERS SILENT ask 3 SILENT 3 SILENT 3 SILENT 3 SILENT b=SILENT 1 SILENT
      returns without it    | true  | ANSWERS SILENT 60s ask b=SILENT 16s
      """)
  void a_machine_is_dead_only_with_complete_and_fresh_evidence(String name, boolean dead, String steps) {
    var detector = new LossDetector(() -> nanos, () -> Duration.ofSeconds(10));
    long inquiry = 0;
    for (var step : steps.split(" ", -1)) {
      if (step.equals("ask")) {
        inquiry = detector.inquiry().orElse(inquiry);
      } else if (step.equals("heartbeat")) {
        detector.recordHeartbeat();
      } else if (step.equals("leads")) {
        detector.startListening();
      } else if (step.contains("=")) {
        detector.recordPeerResult(inquiry, step.substring(0, 1), Reachability.valueOf(step.substring(2)));
      } else if (step.endsWith("s")) {
        for (int left = Integer.parseInt(step.replace("s", "")); left > 0; left--) {
          nanos += Duration.ofSeconds(1).toNanos();
          detector.recordProbe(Reachability.SILENT);
        }
      } else if (Character.isDigit(step.charAt(0))) {
        nanos += Duration.ofSeconds(Long.parseLong(step)).toNanos();
      } else {
        detector.recordProbe(Reachability.valueOf(step));
      }
    }
    assertEquals(dead, detector.loss().isPresent(), name);
  }
}
