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
record Request(CertificateSigningRequest object) {
  boolean isApproved() {
    return object.status().isTrue("Approved");
  }

  boolean isDenied() {
    return object.status().isTrue("Denied");
  }

  boolean hasFailed() {
    return object.status().isTrue("Failed");
  }

  /** Base64 of PEM; empty while there is none. */
  String certificate() {
    return object.status().certificateText();
  }

  /** Empty for signers outside of the cluster. */
  Optional<Signer> signer() {
    return Signer.of(object.spec().signerName());
  }

  /** Throws IllegalArgumentException when it cannot be read. */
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
