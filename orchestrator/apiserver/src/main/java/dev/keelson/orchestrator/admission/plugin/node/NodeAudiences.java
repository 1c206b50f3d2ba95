package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequest;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restricts the audiences of the tokens that a node requests for a pod to those that the pod's volumes need. Otherwise
 * a node could act as its pods towards any service that trusts the cluster's tokens.
 */
record NodeAudiences(Lookup lookup, PermissionCheck permission) {
  private static final String VERB = "request-serviceaccounts-token-audience";

  void check(Review review, Pod pod) {
    var audiences = review.object(TokenRequest.TYPE).orElseThrow().spec().audiences();
    if (audiences.size() > 1) {
      throw review.forbidden("node may only request 0 or 1 audiences");
    }
    var audience = audiences.isEmpty() ? "" : audiences.getFirst();
    var account = review.subject();
    if (!audience.isEmpty() && pod.spec().volumes().stream()
        .noneMatch(volume -> audiences(pod, volume).anyMatch(audience::equals))
        && !permission.allows(review.user(), VERB, "", audience, account.namespace(), account.name())) {
      throw review.forbidden("audience \"" + audience + "\" not found in pod spec volume, " + review.user().name()
          + " is not authorized to request tokens for this audience");
    }
  }

  private Stream<String> audiences(Pod pod, Volume volume) {
    if (volume.hasProjected()) {
      return volume.projected().sources().stream().map(source -> source.serviceAccountToken().audience());
    }
    return driver(pod, volume).flatMap(name -> lookup.findOrRead(CSIDriver.TYPE, "", name)).stream()
        .flatMap(driver -> driver.spec().tokenRequests().stream())
        .map(request -> request.audience());
  }

  private Optional<String> driver(Pod pod, Volume volume) {
    if (volume.hasCsi()) {
      return Optional.of(volume.csi().driver());
    }
    var namespace = pod.namespace();
    return VolumeClaims.nameIn(pod, volume)
        .flatMap(claim -> lookup.findOrRead(PersistentVolumeClaim.TYPE, namespace, claim))
        .map(claim -> claim.spec().volumeName()).filter(name -> !name.isEmpty())
        .flatMap(name -> lookup.findOrRead(PersistentVolume.TYPE, "", name)).flatMap(CsiVolume::ofIfValid)
        .or(() -> CsiVolume.inlineIfValid(volume, namespace)).map(CsiVolume::driver);
  }
}
