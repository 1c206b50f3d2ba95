package dev.keelson.orchestrator.operations.diagnosis.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertLinesMatch;

import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.TestFacts;
import java.util.List;
import java.util.regex.Pattern;

/** Builds objects for the tables. In their YAML, {@code @60} is the time 60 seconds ago. */
final class Given {
  static final String READY = "conditions: [{type: Ready, status: 'True', lastTransitionTime: @590}]";
  private static final Pattern AGO = Pattern.compile("@(\\d+)");

  private Given() {}

  /** {@code expected} is a pattern for the only finding, or else "pending" or "none". */
  record Row(String expected, TestFacts cluster) {
    void check() {
      var found = cluster.findings(WorkloadChecks.all()).stream()
          .map(each -> each.severity() + " " + each.code() + " " + each.object() + ": " + each.cause()).toList();
      assertLinesMatch(List.of(expected),
          found.isEmpty() ? List.of(cluster.pending(WorkloadChecks.all()) > 0 ? "pending" : "none") : found);
    }

    @Override
    public String toString() {
      return expected;
    }
  }

  static Row row(String expected, String... objects) {
    return new Row(expected, cluster(objects));
  }

  static TestFacts cluster(String... objects) {
    return TestFacts.of(AGO.matcher(String.join("\n---\n", objects))
        .replaceAll(ago -> "'" + TestFacts.NOW.minusSeconds(Long.parseLong(ago.group(1))) + "'"));
  }

  static Finding only(String... objects) {
    var findings = cluster(objects).findings(WorkloadChecks.all());
    assertEquals(1, findings.size(), findings::toString);
    return findings.getFirst();
  }

  /** Ten minutes old, with its name as its UID. */
  static String object(String kind, String name, String fields) {
    return "{kind: %s, metadata: {name: %s, uid: %s, namespace: shop, creationTimestamp: @600}, %s}"
        .formatted(kind, name, name, fields);
  }

  static String ownedBy(String kind, String name, String object) {
    return object.replaceFirst("metadata: \\{",
        "$0ownerReferences: [{kind: %s, name: %s, uid: %s, controller: true}], ".formatted(kind, name, name));
  }

  static String aged(int seconds, String object) {
    return object.replace("@600", "@" + seconds);
  }

  /** The pod p on the node n1, with the container c. */
  static String pod(String container, String spec, String status) {
    return object("Pod", "p", "spec: {nodeName: n1, containers: [{name: c, image: app, %s}], %s}, status: {%s}"
        .formatted(container, spec, status));
  }

  static String running(String container) {
    return "phase: Running, containerStatuses: [{name: c, " + container + "}]";
  }

  static String waiting(String reason, String message) {
    return "phase: Pending, containerStatuses: [{name: c, state: {waiting: {reason: %s, message: '%s'}}}]"
        .formatted(reason, message);
  }

  static String crashing(String exit) {
    return running("restartCount: 3, state: {waiting: {reason: CrashLoopBackOff}},"
        + " lastState: {terminated: {startedAt: @20, finishedAt: @10, " + exit + "}}");
  }

  static String event(String about, String reason, String message) {
    return object("Event", reason, """
        involvedObject: {uid: %s, fieldPath: 'spec.containers{c}'}, reason: %s, message: '%s', lastTimestamp: @15\
        """.formatted(about, reason, message));
  }
}
