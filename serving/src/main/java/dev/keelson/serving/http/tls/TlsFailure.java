package dev.keelson.serving.http.tls;

import dev.keelson.base.Causes;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.InetAddress;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Converts failures of TLS to the messages of Go's {@code crypto/tls} and {@code crypto/x509}. */
public final class TlsFailure {
  private static final int DNS_NAME = 2; // RFC 5280, section 4.2.1.6
  private static final int IP_ADDRESS = 7;
  private static final Pattern ALERT = Pattern.compile("Received fatal alert: (\\w+)");

  /** Where Go has other words than the names of RFC 8446, section 6.2. */
  private static final Map<String, String> ALERTS = Map.of(
      "unknown_ca", "unknown certificate authority",
      "certificate_unknown", "unknown certificate",
      "certificate_expired", "expired certificate",
      "certificate_revoked", "revoked certificate",
      "protocol_version", "protocol version not supported");

  private TlsFailure() {}

  /** Returns Go's message for a failed handshake or connection. */
  public static String text(SSLException failure) {
    var refused = Causes.find(failure, CertificateException.class);
    if (refused.isPresent()) {
      return String.valueOf(refused.get().getMessage());
    }
    var message = String.valueOf(failure.getMessage());
    var alert = ALERT.matcher(message);
    if (alert.find()) {
      var name = alert.group(1);
      return "remote error: tls: " + ALERTS.getOrDefault(name, name.replace('_', ' '));
    }
    if (message.contains("Empty client certificate chain")) {
      return "tls: client didn't provide a certificate";
    }
    if (failure instanceof NotSslRecordException || message.startsWith("Unsupported or unrecognized SSL message")) {
      return "tls: first record does not look like a TLS handshake";
    }
    return message.startsWith("Remote host terminated the handshake") ? "EOF" : "tls: " + message;
  }

  /**
   * Returns Go's message for a rejected server certificate. As in Go, expiry is reported first, then a wrong name, then
   * an unknown CA.
   *
   * @param host the expected name or address; empty if it is not verified
   */
  public static String ofCertificate(CertificateException refused, X509Certificate certificate, String host) {
    var name = host.isEmpty() || isOutsideValidity(refused) ? Optional.<String>empty()
        : hostnameError(certificate, host);
    return "tls: failed to verify certificate: x509: " + name.orElseGet(() -> reason(refused));
  }

  private static String reason(CertificateException refused) {
    if (isOutsideValidity(refused)) {
      return "certificate has expired or is not yet valid";
    }
    return String.valueOf(refused.getMessage()).contains("key usage")
        ? "certificate specifies an incompatible key usage" : "certificate signed by unknown authority";
  }

  private static boolean isOutsideValidity(CertificateException refused) {
    return Causes.has(refused, CertificateExpiredException.class)
        || Causes.has(refused, CertificateNotYetValidException.class);
  }

  /** Describes a mismatch between the certificate and the host; empty if they match. */
  private static Optional<String> hostnameError(X509Certificate certificate, String host) {
    var address = address(host);
    var names = names(certificate, address.isPresent() ? IP_ADDRESS : DNS_NAME);
    if (names.stream().anyMatch(
        name -> address.isPresent() ? address(name).equals(address) : matches(name, host))) {
      return Optional.empty();
    }
    if (!names.isEmpty()) {
      return Optional.of("certificate is valid for " + String.join(", ", names) + ", not " + host);
    }
    return Optional.of(address.isPresent()
        ? "cannot validate certificate for " + host + " because it doesn't contain any IP SANs"
        : "certificate is not valid for any names, but wanted to match " + host);
  }

  /** Whether the certificate is for that host name or address, as Go's {@code VerifyHostname} decides it. */
  public static boolean matchesHost(X509Certificate certificate, String host) {
    return hostnameError(certificate, host).isEmpty();
  }

  public static List<String> dnsNames(X509Certificate certificate) {
    return names(certificate, DNS_NAME);
  }

  public static List<String> ipAddresses(X509Certificate certificate) {
    return names(certificate, IP_ADDRESS);
  }

  private static List<String> names(X509Certificate certificate, int type) {
    try {
      var names = certificate.getSubjectAlternativeNames();
      return names == null ? List.of() : names.stream().filter(name -> name.getFirst().equals(type))
          .map(name -> String.valueOf(name.get(1))).toList();
    } catch (CertificateParsingException _) {
      return List.of();
    }
  }

  /** Parses an IP literal; empty for a host name. */
  private static Optional<InetAddress> address(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** A star stands for the first label. */
  private static boolean matches(String pattern, String host) {
    int dot = host.indexOf('.');
    return pattern.equalsIgnoreCase(host)
        || (pattern.startsWith("*.") && dot > 0 && pattern.substring(1).equalsIgnoreCase(host.substring(dot)));
  }
}
