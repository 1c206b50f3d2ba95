package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.client.join.LockOut;
import dev.keelson.orchestrator.pki.Signer;
import dev.keelson.orchestrator.pki.SigningRequest;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import java.util.Optional;
import java.util.function.Function;

/**
 * Marks a request for a node's client certificate if an earlier node of that name is locked out. The client's own mark
 * is removed, so only a request from after the removal has it.
 *
 * @param successorUid returns the UID that a user's new certificates need
 */
public record SuccessorRequests(Function<String, Optional<String>> successorUid) implements Mutator {
  @Override
  public void mutate(Review review) {
    if (!review.creates(CertificateSigningRequest.TYPE)) {
      return;
    }
    var request = review.object(CertificateSigningRequest.TYPE).orElseThrow();
    if (Signer.of(request.spec().signerName()).equals(Optional.of(Signer.KUBE_APISERVER_CLIENT_KUBELET))) {
      var uid = user(request).flatMap(successorUid);
      if (uid.isPresent()) {
        request.editMetadata().editAnnotations().put(LockOut.ANNOTATION, uid.get());
      } else if (request.metadata().annotations().containsKey(LockOut.ANNOTATION)) {
        request.editMetadata().editAnnotations().remove(LockOut.ANNOTATION);
      }
    }
  }

  private static Optional<String> user(CertificateSigningRequest request) {
    try {
      return Optional.of(SigningRequest.parse(request.spec().request()).commonName());
    } catch (IllegalArgumentException malformed) {
      return Optional.empty(); // validation reports it
    }
  }
}
