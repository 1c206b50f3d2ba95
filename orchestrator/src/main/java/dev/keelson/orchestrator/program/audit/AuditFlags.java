package dev.keelson.orchestrator.program.audit;

import dev.keelson.orchestrator.audit.policy.AuditPolicy;
import dev.keelson.orchestrator.audit.trail.AuditSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of kube-apiserver for auditing. */
public final class AuditFlags {
  @Option(names = "--audit-policy-file", paramLabel = "FILE",
      description = "Policy that selects the requests to audit; needs --audit-log-path or --audit-webhook-config-file"
          + " (default: no auditing).")
  @Nullable Path policy;

  @Mixin
  LogFlags log = new LogFlags();

  @Mixin
  WebhookFlags webhook = new WebhookFlags();

  /** Refuses a policy without a destination, and the reverse: the operator would believe that auditing is on. */
  public AuditSettings settings() throws IOException {
    var destinations = Stream.concat(log.destination().stream(), webhook.destination().stream()).toList();
    if (policy == null && !destinations.isEmpty()) {
      throw new IOException("no request would be audited without a policy: set --audit-policy-file");
    }
    if (policy != null && destinations.isEmpty()) {
      throw new IOException("--audit-policy-file needs a place for the events: set --audit-log-path or"
          + " --audit-webhook-config-file");
    }
    return policy == null ? AuditSettings.NONE : new AuditSettings(Optional.of(AuditPolicy.read(policy)), destinations);
  }

  /** Returns a warning for each flag that is accepted, but has no effect. */
  public Stream<String> warnings() {
    return Stream.concat(log.warning().stream(), webhook.warning().stream());
  }
}
