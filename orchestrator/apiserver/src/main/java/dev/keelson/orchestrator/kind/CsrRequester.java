package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import dev.keelson.orchestrator.user.User;

/** Records the user who requests a certificate. Signers trust these fields, so clients cannot set them. */
final class CsrRequester {
  private CsrRequester() {}

  static void setUser(CertificateSigningRequest request, User user) {
    request.editSpec().setUsername(user.name()).setUid(user.uid()).setGroups(user.groups()).setExtra(user.extra())
        .omitEmpty();
  }

  /** The spec is immutable: a request is signed as submitted, or not at all. */
  static void keepSpec(CertificateSigningRequest request, CertificateSigningRequest old) {
    request.setSpec(old.spec().copy());
  }
}
