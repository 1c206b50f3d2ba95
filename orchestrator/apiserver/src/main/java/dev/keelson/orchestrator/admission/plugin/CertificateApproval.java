package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;

/** Requires that the approver of a CertificateSigningRequest has the permission "approve" for its signer. */
final class CertificateApproval implements Checker {
  private final PermissionCheck permission;

  CertificateApproval(PermissionCheck permission) {
    this.permission = permission;
  }

  @Override
  public void check(Review review) {
    if (!review.subject().is(CertificateSigningRequest.TYPE, "approval") || review.operation() != Operation.UPDATE) {
      return;
    }
    var signer = review.old(CertificateSigningRequest.TYPE).map(request -> request.spec().signerName()).orElse("");
    if (!Signers.allows(permission, review.user(), "approve", signer)) {
      throw review.forbidden("user not permitted to approve requests with signerName \"" + signer + "\"");
    }
  }
}
