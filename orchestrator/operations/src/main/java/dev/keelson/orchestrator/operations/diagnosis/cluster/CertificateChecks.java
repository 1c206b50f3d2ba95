package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds certificates in TLS Secrets and CA bundles that have expired, or will soon. */
final class CertificateChecks {
  private static final String KEY = "tls.crt";
  private static final Duration WARNING_MAX = Duration.ofDays(30);
  /** The minimum warning time for a Secret that must be renewed by hand. */
  private static final Duration MANUAL_WARNING_MIN = Duration.ofDays(14);
  /** Issuers renew when a third of the lifetime is left, so with a sixth the renewal is overdue. */
  private static final int LIFETIME_PARTS = 6;

  private CertificateChecks() {}

  static List<Check<?>> all() {
    return List.of(new Check<>(Secret.TYPE, secret -> secret.type().equals("kubernetes.io/tls") && !secret.isDeleting(),
        (secret, facts) -> checkSecret(secret, facts.now()).stream().toList()));
  }

  /** Only the first certificate counts: clients may not need an expired one further up the chain. */
  private static Optional<Finding> checkSecret(Secret secret, Instant now) {
    var pem = secret.data().getOrZero(KEY);
    boolean hasIssuer = !secret.metadata().ownerReferences().isEmpty()
        || !secret.label("controller.cert-manager.io/fao").isEmpty();
    var warningMin = hasIssuer ? Duration.ZERO : MANUAL_WARNING_MIN;
    return pem.length == 0 ? Optional.empty() // a placeholder that an issuer fills
        : checkExpiry(Ref.of(Secret.TYPE, secret), KEY, parse(pem).findFirst(), warningMin, now);
  }

  /** A bundle keeps the old CA during a rotation, so the one that lasts longest counts. */
  static Optional<Finding> checkBundle(Ref object, byte[] pem, Instant now) {
    return pem.length == 0 ? Optional.empty()
        : checkExpiry(object, "caBundle", parse(pem).max(Comparator.comparing(CertificateChecks::notAfter)),
            Duration.ZERO, now);
  }

  private static Optional<Finding> checkExpiry(
      Ref object, String field, Optional<X509Certificate> found, Duration warningMin, Instant now) {
    if (found.isEmpty()) {
      return Optional.of(Finding.warning("CertificateInvalid", object, "Its " + field + " is not a PEM certificate.",
          "Replace it with a certificate in PEM format, encoded in base64 once."));
    }
    var certificate = found.get();
    var end = notAfter(certificate);
    var subject = certificate.getSubjectX500Principal().getName();
    var name = "The certificate " + (subject.isEmpty() ? "" : subject + " ") + "in " + field;
    var remedy = "Renew the certificate and replace " + field + ", or check the controller that should do so.";
    if (now.isAfter(end)) {
      return Optional.of(Finding.error("CertificateExpired", object, name + " expired at " + end + ".", remedy)
          .since(end).withoutSuspects());
    }
    var ahead = Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(LIFETIME_PARTS);
    long seconds = Math.clamp(ahead.toSeconds(), warningMin.toSeconds(), WARNING_MAX.toSeconds());
    return now.isBefore(end.minusSeconds(seconds)) ? Optional.empty() : Optional.of(
        Finding.warning("CertificateExpiring", object, name + " expires at " + end + ".", remedy).withoutSuspects());
  }

  private static Instant notAfter(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  private static Stream<X509Certificate> parse(byte[] pem) {
    try {
      return Certificates.parse(new String(pem, StandardCharsets.UTF_8), "").stream();
    } catch (IOException | IllegalArgumentException _) {
      return Stream.empty();
    }
  }
}
