package dev.keelson.orchestrator.pki;

import dev.keelson.base.file.AtomicFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;

/** The certificates of a node: as a client of the API servers, and as a server. */
public final class NodeCredentials {
  /** The annotation of a Node whose agent presents a certificate of the cluster's CA; its value is {@code true}. */
  public static final String VERIFIABLE = "keelson.dev/verify-serving-certificate";
  private static final String GROUP = "system:nodes";

  private NodeCredentials() {}

  /** A new key, and the request for a certificate of it (PKCS #10, in PEM). */
  public static final class Csr {
    private final KeyPair keys;
    private final String pem;

    private Csr(KeyPair keys, String pem) {
      this.keys = keys;
      this.pem = pem;
    }

    public String pem() {
      return pem;
    }

    /** Combines the key with the issued certificate chain. */
    public Identity toIdentity(List<X509Certificate> chain) {
      return new Identity(keys.getPrivate(), chain);
    }
  }

  /** Creates a request for the node's client certificate. */
  public static Csr createCsr(String nodeName) {
    return createCsr(nodeName, new ServingNames(List.of(), List.of()));
  }

  /** Creates a request for the node's serving certificate, with these names. */
  public static Csr createCsr(String nodeName, ServingNames names) {
    var keys = Keys.generateEc();
    var subject = new X500NameBuilder(BCStyle.INSTANCE)
        .addRDN(BCStyle.O, GROUP).addRDN(BCStyle.CN, "system:node:" + nodeName).build();
    try {
      var builder = new JcaPKCS10CertificationRequestBuilder(subject, keys.getPublic());
      var alternatives = Extensions.names(CertificateSpec.server(nodeName, names));
      if (alternatives.length > 0) {
        var extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(alternatives));
        builder.addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate());
      }
      var request = builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
      return new Csr(keys, Pem.block("CERTIFICATE REQUEST", request.getEncoded()));
    } catch (OperatorCreationException broken) {
      throw new IllegalStateException("failed to sign the certificate request: " + broken.getMessage(), broken);
    } catch (IOException broken) {
      throw new UncheckedIOException("failed to encode the certificate request", broken);
    }
  }

  /** Creates a self-signed serving certificate, like that of a kubelet without a configured certificate. */
  public static Identity selfSigned(Issuer issuer, String nodeName, ServingNames names, Duration lifetime) {
    var authority = issuer.createCa(nodeName + "-ca", lifetime);
    var own = issuer.issue(authority, CertificateSpec.server(nodeName, names));
    return new Identity(own.key(), List.of(own.certificate(), authority.certificate()));
  }

  /** Whether a client that trusts these CAs accepts the certificate for all of these names. */
  public static boolean isValidFor(Identity identity, ServingNames names, List<X509Certificate> authorities,
      Instant now) {
    var certificate = identity.certificate();
    try {
      return Certificates.expiresAfter(certificate, now) && Certificates.names(certificate).covers(names)
          && authorities.stream().anyMatch(authority -> Certificates.isSignedBy(certificate, authority));
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** Writes certificate and key to one file, so that they are replaced together. */
  public static void store(Identity identity, Path file) throws IOException {
    AtomicFile.writeSecret(file, Certificates.pem(identity.chain()) + Keys.pem(identity.key()));
  }

  /** The certificates in a text, such as an issued chain. */
  public static List<X509Certificate> chain(byte[] pem, String source) throws IOException {
    return Certificates.parse(new String(pem, StandardCharsets.US_ASCII), source);
  }
}
