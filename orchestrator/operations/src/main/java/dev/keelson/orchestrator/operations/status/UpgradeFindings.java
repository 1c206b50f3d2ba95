package dev.keelson.orchestrator.operations.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Reports an unfinished {@code keelson upgrade}. It is not a problem: a cluster works with mixed releases. */
public final class UpgradeFindings implements StatusSection {
  public static void add(Report report, String phase, String version, String summary) {
    report.document().putObject("upgrade").put("phase", phase).put("version", version).put("summary", summary);
  }

  @Override
  public void check(Report report, ServerView view) {
    // The plan is not in the members' reports; the caller reads it and calls add().
  }

  @Override
  public String label() {
    return "Upgrade";
  }

  @Override
  public Optional<String> summary(JsonNode report) {
    return Optional.ofNullable(report.path("upgrade").path("summary").textValue());
  }
}
