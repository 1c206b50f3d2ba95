package dev.keelson.orchestrator.controller.certificate;

import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides when a certificate request is old, as Kubernetes' cleaner does. */
final class CsrExpiry {
  private static final Duration DECIDED_TTL = Duration.ofHours(1);
  private static final Duration PENDING_TTL = Duration.ofDays(1);

  private CsrExpiry() {}

  static boolean isExpired(CertificateSigningRequest object, Instant now) {
    var request = new Csr(object);
    boolean decided = request.isDenied() || request.hasFailed()
        || (request.isApproved() && !request.certificate().isEmpty());
    if (decided) {
      return decidedAt(object).filter(time -> time.plus(DECIDED_TTL).isBefore(now)).isPresent();
    }
    return object.metadata().creationTimestamp().filter(time -> time.plus(PENDING_TTL).isBefore(now)).isPresent();
  }

  private static Optional<Instant> decidedAt(CertificateSigningRequest object) {
    return object.status().conditions().stream()
        .flatMap(condition -> condition.lastUpdateTime().or(condition::lastTransitionTime).stream())
        .max(Instant::compareTo);
  }
}
