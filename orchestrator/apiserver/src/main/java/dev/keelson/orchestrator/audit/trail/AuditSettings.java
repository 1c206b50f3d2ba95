package dev.keelson.orchestrator.audit.trail;

import dev.keelson.orchestrator.audit.policy.AuditPolicy;
import dev.keelson.orchestrator.audit.sink.Backend;
import dev.keelson.orchestrator.audit.sink.SinkSettings;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;

/** What is audited, and where the events go. */
public record AuditSettings(Optional<AuditPolicy> policy, List<Destination> destinations) {
  public static final AuditSettings NONE = new AuditSettings(Optional.empty(), List.of());

  /** A backend that is not open yet. */
  public record Destination(Opener backend, SinkSettings sink) {}

  @FunctionalInterface
  public interface Opener {
    Backend open(InstantSource clock) throws IOException;
  }
}
