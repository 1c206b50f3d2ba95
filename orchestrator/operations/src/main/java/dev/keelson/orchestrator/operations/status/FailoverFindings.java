package dev.keelson.orchestrator.operations.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.types.core.v1.Event;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reports the servers' {@code --failover} mode and recent failover events. Neither affects the health. */
public final class FailoverFindings implements StatusSection {
  /** The field's name, both in a server's report and in the status document. */
  static final String FIELD = "failover";
  private static final String MIXED = "mixed";
  private static final String EVENTS = "failoverEvents";
  private static final int EVENTS_MAX = 4;
  private static final Set<String> REASONS = Set.of(Machines.LOST, "FailoverHeldBack", "PodNetworkLost",
      "NodeFenced", "FencingLeaseExpired", "FencingGuardRestarted", "FencingGuardFailed", "StartedOffline");

  public static void addMode(ObjectNode serverReport, String mode) {
    serverReport.put(FIELD, mode);
  }

  /** Adds the latest of the nodes' events that are about failover. */
  public static void addEvents(Report report, List<Event> events) {
    events.stream().filter(event -> REASONS.contains(event.reason()))
        .sorted(Comparator.comparing(FailoverFindings::time).reversed()).limit(EVENTS_MAX)
        .forEach(event -> report.list(EVENTS).addObject().put("time", time(event).toString())
            .put("node", event.involvedObject().name()).put("reason", event.reason())
            .put("message", event.message()));
  }

  private static Instant time(Event event) {
    return event.lastTimestamp().or(event::eventTime).orElse(Instant.EPOCH);
  }

  @Override
  public void check(Report report, ServerView view) {
    view.members().stream().filter(member -> member.hasStarted() && !member.isWitness())
        .map(member -> member.report().path(FIELD).asText("kubernetes")) // earlier releases have no other mode
        .reduce((one, other) -> one.equals(other) ? one : MIXED).ifPresent(mode -> report.document().put(FIELD, mode));
  }

  @Override
  public String label() {
    return "Failover";
  }

  @Override
  public Optional<String> summary(JsonNode report) {
    return Optional.ofNullable(report.get(FIELD)).map(JsonNode::asText).map(mode -> mode + switch (mode) {
      case "fast" -> "; the pods of a dead machine are replaced within seconds";
      case "kubernetes" -> "; by default, the pods of a dead machine are replaced after about six minutes";
      case MIXED -> "; the servers differ in --failover until all are upgraded and restarted";
      default -> "";
    } + report.path(EVENTS).valueStream().map(FailoverFindings::line).collect(Collectors.joining()));
  }

  /** Replaces control characters, because any user who may create events chooses the text. */
  private static String line(JsonNode event) {
    return "\n  " + "%s %s %s: %s".formatted(event.path("time").asText(), event.path("node").asText(),
        event.path("reason").asText(), event.path("message").asText()).replaceAll("\\p{Cc}", " ");
  }
}
