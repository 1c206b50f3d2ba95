package dev.keelson.orchestrator.operations.certs;

import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.time.Duration;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of a server's certificates that expire soon and do not renew themselves.
 *
 * @param server the name of the server, and of its Node if it has one
 */
public record ExpiryWarnings(
    String server, ServerCertificates certificates, EventRecorder events, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(ExpiryWarnings.class);
  private static final Duration WARNING_PERIOD = Duration.ofDays(30);

  /** Events are deleted after an hour. */
  private static final Duration PERIOD = Duration.ofMinutes(50);

  /** Starts the worker "expiry-warnings", which checks at once and then periodically, until the result is closed. */
  public AutoCloseable start(Workers workers) {
    return workers.named("expiry-warnings").repeat(PERIOD, this::check)::cancel;
  }

  void check() {
    var now = clock.instant();
    var node = Node.TYPE.create();
    node.editMetadata().setName(server).setUid(server); // kubectl finds a node's events by this uid
    for (var each : certificates.list()) {
      each.expires().filter(end -> !each.renewsItself() && end.isBefore(now.plus(WARNING_PERIOD))).ifPresent(end -> {
        var message = "Certificate " + each.file() + " of server " + server
            + (end.isAfter(now) ? " expires at " : " expired at ") + end + ": " + each.remedy();
        LOG.warn("{}", message);
        events.record(node, EventType.WARNING, "CertificateExpiring", message);
      });
    }
  }
}
