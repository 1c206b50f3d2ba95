package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pki.SigningRequest;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import java.util.List;

/** Rejects requests for client certificates of the group system:masters. */
final class CertificateSubjectRestriction implements Checker {
  private static final String SIGNER = "kubernetes.io/kube-apiserver-client";
  private static final String MASTERS = "system:masters";

  @Override
  public void check(Review review) {
    if (!review.creates(CertificateSigningRequest.TYPE)) {
      return;
    }
    review.object(CertificateSigningRequest.TYPE).ifPresent(request -> {
      if (request.spec().signerName().equals(SIGNER) && organizations(review, request).contains(MASTERS)) {
        throw review.forbidden("use of " + SIGNER + " signer with " + MASTERS + " group is not allowed");
      }
    });
  }

  private static List<String> organizations(Review review, CertificateSigningRequest request) {
    try {
      return SigningRequest.parse(request.spec().request()).organizations();
    } catch (IllegalArgumentException broken) {
      throw review.forbidden("failed to parse CSR: " + broken.getMessage());
    }
  }
}
