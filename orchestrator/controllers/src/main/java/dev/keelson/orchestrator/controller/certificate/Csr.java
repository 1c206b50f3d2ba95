package dev.keelson.orchestrator.controller.certificate;

import dev.keelson.orchestrator.pki.Signer;
import dev.keelson.orchestrator.pki.SigningRequest;
import dev.keelson.orchestrator.pki.Usage;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Reads a CertificateSigningRequest. */
record Csr(CertificateSigningRequest object) {
  boolean isApproved() {
    return object.status().isTrue("Approved");
  }

  boolean isDenied() {
    return object.status().isTrue("Denied");
  }

  boolean hasFailed() {
    return object.status().isTrue("Failed");
  }

  /** Returns the issued certificate as base64-encoded PEM; empty if there is none yet. */
  String certificate() {
    return object.status().certificateText();
  }

  /** Returns the built-in signer; empty for an external one. */
  Optional<Signer> signer() {
    return Signer.of(object.spec().signerName());
  }

  /** Parses the PKCS #10 request, and throws IllegalArgumentException if it is malformed. */
  SigningRequest parsed() {
    return SigningRequest.parse(Base64.getMimeDecoder().decode(object.spec().requestText()));
  }

  Set<Usage> usages() {
    var usages = EnumSet.noneOf(Usage.class);
    object.spec().usages().texts().forEach(text -> Usage.of(text).ifPresent(usages::add));
    return usages;
  }

  String user() {
    return object.spec().username();
  }
}
