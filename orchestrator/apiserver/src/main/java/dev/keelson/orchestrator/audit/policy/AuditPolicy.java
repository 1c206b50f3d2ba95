package dev.keelson.orchestrator.audit.policy;

import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.codec.SettingsFile;
import dev.keelson.orchestrator.config.ConfigNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A Policy of audit.k8s.io/v1. The first rule that matches a request decides; without one, it is not recorded. */
public final class AuditPolicy {
  private final List<Rule> rules;

  private AuditPolicy(List<Rule> rules) {
    this.rules = rules;
  }

  /** Reads a policy file. An error names the file, the line and the mistake. */
  public static AuditPolicy read(Path file) throws IOException {
    var source = SettingsFile.read(file);
    try {
      return new AuditPolicy(PolicyReader.rules(new ConfigNode(source.strictObject(), "")));
    } catch (ConfigNode.Invalid invalid) {
      throw source.error(String.valueOf(invalid.getMessage()));
    }
  }

  public Recording recordingFor(Attributes request) {
    for (var rule : rules) {
      if (rule.matches(request)) {
        return rule.recording();
      }
    }
    return Recording.NONE;
  }

  /** Decides for a request that can reach any resource: it is recorded if a request for some resource would be. */
  public Recording recordingForAnyResource(Attributes request) {
    return rules.stream().filter(rule -> rule.decidesForAnyResource(request)).map(Rule::recording).findFirst()
        .orElse(Recording.NONE);
  }
}
