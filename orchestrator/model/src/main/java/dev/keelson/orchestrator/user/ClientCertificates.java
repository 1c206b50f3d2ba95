package dev.keelson.orchestrator.user;

import dev.keelson.base.Sha256;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the user of a client certificate: the common name is the user, each organization a group. Thread-safe. */
public final class ClientCertificates {
  private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2"; // RFC 5280, section 4.2.1.12
  private static final String ANY_PURPOSE = "2.5.29.37.0";

  private record Verified(User user, Instant since, Instant until) {}

  /** The CAs with their cache, so that replacing the CAs also drops the verified certificates. */
  private record Trust(List<X509Certificate> authorities, VerifiedCache<Verified> known) {
    Trust(List<X509Certificate> authorities) {
      this(authorities, new VerifiedCache<>(VerifiedCache.ENTRIES_MAX));
    }
  }

  private final Supplier<List<X509Certificate>> authorities;
  private final InstantSource clock;
  private volatile Trust last = new Trust(List.of());

  /** Trusts certificates of the CAs in {@code --client-ca-file}. */
  public ClientCertificates(List<X509Certificate> authorities, InstantSource clock) {
    this(() -> authorities, clock);
  }

  /** Trusts certificates of CAs that may be replaced. */
  public ClientCertificates(Supplier<List<X509Certificate>> authorities, InstantSource clock) {
    this.authorities = authorities;
    this.clock = clock;
  }

  /**
   * Finds the user of a certificate. Verifying a signature costs some 0.3 ms, so a valid one is cached until it or one
   * of its signers expires.
   *
   * @param chain the client's own certificate first; it has proved to have the key
   * @return empty if there is no chain, or no name in it
   * @throws BadCredentials if no trusted authority has signed it
   */
  public Optional<User> authenticate(List<X509Certificate> chain) {
    var anchors = authorities.get();
    if (chain.isEmpty() || anchors.isEmpty()) {
      return Optional.empty();
    }
    var trust = last;
    if (!trust.authorities().equals(anchors)) {
      trust = new Trust(anchors);
      last = trust;
    }
    var known = trust.known();
    var now = clock.instant();
    var leaf = der(chain.getFirst());
    var key = VerifiedCache.key(leaf);
    var found = known.find(key).filter(each -> !now.isBefore(each.since) && now.isBefore(each.until));
    if (found.isPresent()) {
      return Optional.of(found.get().user);
    }
    var until = verify(chain, anchors, now);
    var user = user(chain.getFirst(), leaf);
    user.ifPresent(each -> known.put(key, new Verified(each, now, until)));
    return user;
  }

  /** Verifies the chain, and returns the earliest expiry in the validated path. */
  private static Instant verify(List<X509Certificate> chain, List<X509Certificate> anchors, Instant now) {
    try {
      if (!isForClients(chain.getFirst())) {
        throw new BadCredentials("x509: certificate specifies an incompatible key usage");
      }
      var path = withoutAnchors(chain, anchors);
      var parameters = new PKIXParameters(
          anchors.stream().map(anchor -> new TrustAnchor(anchor, null)).collect(Collectors.toSet()));
      parameters.setRevocationEnabled(false);
      parameters.setDate(Date.from(now));
      var certPath = CertificateFactory.getInstance("X.509").generateCertPath(path);
      CertPathValidator.getInstance("PKIX").validate(certPath, parameters);
      return path.stream().map(each -> each.getNotAfter().toInstant()).min(Instant::compareTo).orElse(now);
    } catch (GeneralSecurityException refused) {
      throw new BadCredentials("x509: " + refused.getMessage());
    }
  }

  /** Cuts the chain before the first CA. Clients may include the CA, also cross-signed by a former CA. */
  private static List<X509Certificate> withoutAnchors(List<X509Certificate> chain, List<X509Certificate> anchors) {
    var path = new ArrayList<X509Certificate>();
    for (var certificate : chain) {
      if (!path.isEmpty() && anchors.stream().map(X509Certificate::getPublicKey)
          .anyMatch(certificate.getPublicKey()::equals)) {
        break;
      }
      path.add(certificate);
    }
    return path;
  }

  private static boolean isForClients(X509Certificate certificate) throws CertificateParsingException {
    var purposes = certificate.getExtendedKeyUsage();
    return purposes == null || purposes.contains(CLIENT_AUTH) || purposes.contains(ANY_PURPOSE);
  }

  private static Optional<User> user(X509Certificate certificate, byte[] der) {
    var subject = Subject.of(certificate.getSubjectX500Principal());
    var id = "X509SHA256=" + Sha256.hex(der);
    return subject.commonName().isEmpty() ? Optional.empty() : Optional.of(new User(
        subject.commonName(), Subject.uid(certificate.getSubjectX500Principal()), subject.organizations(),
        Map.of(Names.CREDENTIAL_ID, List.of(id))));
  }

  private static byte[] der(X509Certificate certificate) {
    try {
      return certificate.getEncoded();
    } catch (CertificateException broken) {
      throw new IllegalStateException("failed to encode a certificate", broken);
    }
  }
}
