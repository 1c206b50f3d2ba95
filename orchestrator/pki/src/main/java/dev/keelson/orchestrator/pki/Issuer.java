package dev.keelson.orchestrator.pki;

import dev.keelson.orchestrator.user.Subject;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** Issues certificates. Thread-safe. */
public final class Issuer {
  private final InstantSource clock;
  private final SecureRandom random;

  public Issuer(InstantSource clock, SecureRandom random) {
    this.clock = clock;
    this.random = random;
  }

  /**
   * Creates a self-signed CA. Nothing renews it, so it must stay valid when a wrong clock is corrected: it starts no
   * later than {@link PkiLimits#EARLIEST_TIME}, and its lifetime counts from no earlier.
   */
  Identity createCa(String commonName, Duration lifetime) {
    var keys = Keys.generateEc();
    var name = new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, commonName).build();
    var now = clock.instant();
    boolean isBehind = now.isBefore(PkiLimits.EARLIEST_TIME);
    var start = isBehind ? now : PkiLimits.EARLIEST_TIME;
    var end = (isBehind ? PkiLimits.EARLIEST_TIME : now).plus(lifetime);
    var builder = new JcaX509v3CertificateBuilder(name, serial(), backdated(start), Date.from(end), name,
        keys.getPublic());
    addAuthorityExtensions(builder, keys.getPublic(), Optional.empty());
    return new Identity(keys.getPrivate(), List.of(signed(builder, keys.getPrivate())));
  }

  /** Certifies the name and key of another CA, for as long as this one is valid. */
  X509Certificate crossSign(Identity authority, X509Certificate other) {
    var own = authority.certificate();
    var builder = new JcaX509v3CertificateBuilder(
        own, serial(), other.getNotBefore(), own.getNotAfter(), other.getSubjectX500Principal(), other.getPublicKey());
    addAuthorityExtensions(builder, other.getPublicKey(), Optional.of(own));
    return signed(builder, authority.key());
  }

  private static void addAuthorityExtensions(
      X509v3CertificateBuilder builder, PublicKey key, Optional<X509Certificate> signer) {
    try {
      var ids = new JcaX509ExtensionUtils();
      builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
      builder.addExtension(Extension.keyUsage, true,
          new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment | KeyUsage.keyCertSign));
      builder.addExtension(Extension.subjectKeyIdentifier, false, ids.createSubjectKeyIdentifier(key));
      if (signer.isPresent()) {
        Extensions.addAuthorityKeyId(builder, signer.get());
      }
    } catch (IOException | GeneralSecurityException broken) {
      throw new IllegalStateException("failed to build the extensions of a CA certificate", broken);
    }
  }

  /** Generates a key, and issues a certificate for it. */
  public Identity issue(Identity authority, CertificateSpec form) {
    return issue(authority, form, Keys.generateEc());
  }

  Identity issue(Identity authority, CertificateSpec form, KeyPair keys) {
    return new Identity(keys.getPrivate(), authority.chainOf(sign(authority, form, keys.getPublic())));
  }

  /** Signs a certificate for the key of another party. It does not outlive the authority. */
  public X509Certificate sign(Identity authority, CertificateSpec form, PublicKey key) {
    var now = clock.instant();
    var authorityEnd = authority.certificate().getNotAfter().toInstant();
    var end = now.plus(form.lifetime());
    var builder = new JcaX509v3CertificateBuilder(
        X500Name.getInstance(authority.certificate().getSubjectX500Principal().getEncoded()),
        serial(),
        backdated(now),
        Date.from(end.isBefore(authorityEnd) ? end : authorityEnd),
        subject(form),
        key);
    try {
      Extensions.add(builder, form, authority.certificate());
    } catch (IOException | GeneralSecurityException broken) {
      throw new IllegalStateException("failed to build the certificate extensions for " + form.commonName(), broken);
    }
    return signed(builder, authority.key());
  }

  private static X500Name subject(CertificateSpec form) {
    var name = new X500NameBuilder(BCStyle.INSTANCE);
    form.organizations().forEach(organization -> name.addRDN(BCStyle.O, organization));
    name.addRDN(BCStyle.CN, form.commonName());
    if (!form.uid().isEmpty()) {
      name.addRDN(new ASN1ObjectIdentifier(Subject.UID), form.uid());
    }
    return name.build();
  }

  private BigInteger serial() {
    return new BigInteger(PkiLimits.SERIAL_BITS, random).setBit(0);
  }

  private static Date backdated(Instant now) {
    return Date.from(now.minus(PkiLimits.CLOCK_SKEW));
  }

  private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey key) {
    try {
      var algorithm = key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
      var holder = builder.build(new JcaContentSignerBuilder(algorithm).build(key));
      return new JcaX509CertificateConverter().getCertificate(holder);
    } catch (OperatorCreationException | GeneralSecurityException broken) {
      throw new IllegalStateException("failed to sign a certificate: " + broken.getMessage(), broken);
    }
  }
}
