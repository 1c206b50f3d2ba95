package dev.keelson.orchestrator.pki;

import dev.keelson.base.PemText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Encodes, decodes and inspects X.509 certificates. */
public final class Certificates {
  private static final int DNS_NAME = 2; // RFC 5280, section 4.2.1.6
  private static final int IP_ADDRESS = 7;

  private Certificates() {}

  /** Reads all certificates of a PEM file, at least one; the error names the file. */
  public static List<X509Certificate> read(Path file) throws IOException {
    return parse(PemText.read(file));
  }

  /** Parses all certificates, and fails if there is none. */
  public static List<X509Certificate> parse(PemText pem) throws IOException {
    var certificates = parse(pem.blocks(), pem.name());
    if (certificates.isEmpty()) {
      throw pem.missing("data does not contain any valid RSA or ECDSA certificates");
    }
    return certificates;
  }

  /** Parses all certificates of a text, which may have none; the error names the source. */
  public static List<X509Certificate> parse(String text, String source) throws IOException {
    var certificates = new ArrayList<X509Certificate>();
    for (var block : Pem.blocks(text)) {
      if (block.type().equals(Pem.CERTIFICATE)) {
        certificates.add(decode(block, source));
      }
    }
    return List.copyOf(certificates);
  }

  private static X509Certificate decode(Pem.Block block, String source) throws IOException {
    try {
      var factory = CertificateFactory.getInstance("X.509");
      return (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.der()));
    } catch (CertificateException | IllegalArgumentException broken) {
      throw new IOException(source + ": not a certificate: " + broken.getMessage(), broken);
    }
  }

  public static String pem(Collection<X509Certificate> certificates) {
    return certificates.stream().map(certificate -> Pem.block(Pem.CERTIFICATE, der(certificate)))
        .collect(Collectors.joining());
  }

  static byte[] der(X509Certificate certificate) {
    try {
      return certificate.getEncoded();
    } catch (CertificateException broken) {
      throw new IllegalStateException("failed to encode a certificate", broken);
    }
  }

  /** Whether the CA has signed the certificate directly. */
  public static boolean isSignedBy(X509Certificate certificate, X509Certificate authority) {
    try {
      certificate.verify(authority.getPublicKey());
      return certificate.getIssuerX500Principal().equals(authority.getSubjectX500Principal());
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  static boolean expiresAfter(X509Certificate certificate, Instant when) {
    return certificate.getNotAfter().toInstant().isAfter(when);
  }

  /** Returns the certificate's DNS names and IP addresses. */
  public static ServingNames names(X509Certificate certificate) throws IOException {
    Set<String> hosts = new TreeSet<>();
    var addresses = new ArrayList<InetAddress>();
    try {
      var names = certificate.getSubjectAlternativeNames();
      for (var name : names == null ? List.<List<?>>of() : names) {
        var value = String.valueOf(name.get(1));
        if (name.get(0).equals(DNS_NAME)) {
          hosts.add(value);
        } else if (name.get(0).equals(IP_ADDRESS)) {
          addresses.add(InetAddress.ofLiteral(value));
        }
      }
    } catch (CertificateException broken) {
      throw new IOException("failed to read the certificate's names: " + broken.getMessage(), broken);
    }
    return new ServingNames(hosts, addresses);
  }
}
