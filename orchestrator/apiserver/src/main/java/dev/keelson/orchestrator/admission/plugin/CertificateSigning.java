package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;

/** Requires the permission "sign" for the signer to add a certificate to a CertificateSigningRequest. */
final class CertificateSigning implements Checker {
  private final PermissionCheck permission;

  CertificateSigning(PermissionCheck permission) {
    this.permission = permission;
  }

  @Override
  public void check(Review review) {
    if (!review.subject().is(CertificateSigningRequest.TYPE, "status") || review.operation() != Operation.UPDATE) {
      return;
    }
    var old = review.old(CertificateSigningRequest.TYPE).orElseThrow();
    var before = old.status();
    var after = review.object(CertificateSigningRequest.TYPE).orElseThrow().status();
    boolean same = before.certificateText().equals(after.certificateText())
        && before.conditions().equals(after.conditions());
    var signer = old.spec().signerName();
    if (!same && !Signers.allows(permission, review.user(), "sign", signer)) {
      throw review.forbidden("user not permitted to sign requests with signerName \"" + signer + "\"");
    }
  }
}
