package dev.keelson.orchestrator.operations.status;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;

/**
 * What {@code keelson status} concludes about one member.
 *
 * @param state the state shown in the command's table of members
 */
public record MemberHealth(ClusterMember member, String state) {
  /** Returns the health of each member, sorted by name. */
  public static List<MemberHealth> of(ServerView view, Instant now) {
    var report = new Report(now);
    MemberFindings.add(report, view);
    var states = new HashMap<String, String>();
    report.list("members").forEach(row -> states.put(row.path("id").asText(), row.path("state").asText()));
    return view.members().stream().map(member -> new MemberHealth(member,
        member.report().has("damage") ? "damaged" : states.getOrDefault(member.id(), "unknown"))).toList();
  }

  public boolean isHealthy() {
    return state.equals("healthy");
  }

  public boolean hasAlarm() {
    return !member.report().path("alarms").isEmpty();
  }

  public String version() {
    return member.report().path("version").asText("unknown");
  }

  /** The cluster's data format; 0 if the member does not report it. */
  public int format() {
    return member.report().path("format").asInt();
  }

  /** The newest data format that its release reads; 0 if it does not report it. */
  public int newestFormat() {
    return member.report().path("newestFormat").asInt();
  }

  public String peerUrl() {
    return member.peerUrls().stream().findFirst().orElse("");
  }
}
