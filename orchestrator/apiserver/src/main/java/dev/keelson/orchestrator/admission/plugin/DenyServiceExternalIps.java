package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Review;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Rejects new {@code externalIPs} in Services, with which their authors could intercept traffic (CVE-2020-8554). */
final class DenyServiceExternalIps implements Checker {
  @Override
  public void check(Review review) {
    if (review.subject().is("", "services") && !addresses(review.old()).containsAll(addresses(review.object()))) {
      throw review.forbidden("Use of external IPs is denied by admission control");
    }
  }

  private static Set<String> addresses(Optional<ObjectNode> service) {
    return service.stream().flatMap(object -> object.path("spec").path("externalIPs").valueStream())
        .map(JsonNode::asText).collect(Collectors.toSet());
  }
}
