package dev.keelson.orchestrator.operations.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.join.Protection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Names the {@link Protection}s that are off on any server. That does not affect the health. */
public final class ProtectionFindings implements StatusSection {
  /** The field in the status document. */
  public static final String OFF = "protectionsOff";

  public static void addNames(ObjectNode serverReport, List<String> names) {
    serverReport.put(Protection.FLAG, String.join(",", names));
  }

  @Override
  public void check(Report report, ServerView view) {
    var lists = view.members().stream().filter(member -> member.hasStarted() && !member.isWitness())
        .map(member -> member.report().path(Protection.FLAG).asText("")).toList();
    var off = report.list(OFF);
    Stream.of(Protection.values()).filter(protection -> !lists.stream().allMatch(protection::isIn))
        .forEach(protection -> off.add(protection.text()));
  }

  @Override
  public String label() {
    return "Protections";
  }

  @Override
  public Optional<String> summary(JsonNode report) {
    var off = report.path(OFF).valueStream().map(JsonNode::asText).toList();
    return off.isEmpty() ? Optional.empty()
        : Optional.of("off: " + String.join(", ", off) + "; the servers' setting \"protections\" turns them on");
  }
}
