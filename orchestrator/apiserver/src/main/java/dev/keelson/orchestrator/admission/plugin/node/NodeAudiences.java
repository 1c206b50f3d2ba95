package dev.keelson.orchestrator.admission.plugin.node;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Permission;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.CsiVolume;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restricts the audiences of the tokens that a node requests for a pod to those that the pod's volumes need. Otherwise
 * a node could act as its pods towards any service that trusts the cluster's tokens.
 */
record NodeAudiences(Lookup lookup, Permission permission) {
  private static final String VERB = "request-serviceaccounts-token-audience";
  private static final String STORAGE = "storage.k8s.io";

  void check(Review review, JsonNode pod) {
    var audiences = review.object().orElseThrow().path("spec").path("audiences");
    if (audiences.size() > 1) {
      throw review.forbidden("node may only request 0 or 1 audiences");
    }
    var audience = audiences.path(0).asText("");
    var account = review.subject();
    if (!audience.isEmpty() && pod.path("spec").path("volumes").valueStream()
        .noneMatch(volume -> audiences(pod, volume).map(JsonNode::asText).anyMatch(audience::equals))
        && !permission.allows(review.user(), VERB, "", audience, account.namespace(), account.name())) {
      throw review.forbidden("audience \"" + audience + "\" not found in pod spec volume, " + review.user().name()
          + " is not authorized to request tokens for this audience");
    }
  }

  private Stream<JsonNode> audiences(JsonNode pod, JsonNode volume) {
    if (volume.has("projected")) {
      return volume.path("projected").path("sources").valueStream()
          .map(source -> source.path("serviceAccountToken").path("audience"));
    }
    return driver(pod, volume).flatMap(name -> lookup.sure(STORAGE, "csidrivers", "", name)).stream()
        .flatMap(driver -> driver.path("spec").path("tokenRequests").valueStream())
        .map(request -> request.path("audience"));
  }

  private Optional<String> driver(JsonNode pod, JsonNode volume) {
    if (volume.has("csi")) {
      return Optional.of(volume.path("csi").path("driver").asText());
    }
    var namespace = Metadata.namespace(pod);
    return ClaimView.nameIn(pod, volume)
        .flatMap(claim -> lookup.sure("", "persistentvolumeclaims", namespace, claim))
        .map(claim -> new ClaimView(claim).volume()).filter(name -> !name.isEmpty())
        .flatMap(name -> lookup.sure("", "persistentvolumes", "", name)).flatMap(CsiVolume::ofValid)
        .or(() -> CsiVolume.inlineValid(volume, namespace)).map(CsiVolume::driver);
  }
}
