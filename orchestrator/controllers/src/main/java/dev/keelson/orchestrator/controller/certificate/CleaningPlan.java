package dev.keelson.orchestrator.controller.certificate;

import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides when a certificate request is old, as Kubernetes' cleaner does. */
final class CleaningPlan {
  private static final Duration AFTER_ANSWER = Duration.ofHours(1);
  private static final Duration UNANSWERED = Duration.ofDays(1);

  private CleaningPlan() {}

  static boolean isOver(CertificateSigningRequest object, Instant now) {
    var request = new Request(object);
    boolean answered = request.isDenied() || request.hasFailed()
        || (request.isApproved() && !request.certificate().isEmpty());
    if (answered) {
      return answeredAt(object).filter(time -> time.plus(AFTER_ANSWER).isBefore(now)).isPresent();
    }
    return object.metadata().creationTimestamp().filter(time -> time.plus(UNANSWERED).isBefore(now)).isPresent();
  }

  private static Optional<Instant> answeredAt(CertificateSigningRequest object) {
    return object.status().conditions().stream()
        .flatMap(condition -> condition.lastUpdateTime().or(condition::lastTransitionTime).stream())
        .max(Instant::compareTo);
  }
}
