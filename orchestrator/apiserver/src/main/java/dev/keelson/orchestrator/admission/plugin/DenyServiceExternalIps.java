package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Checker;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Rejects new {@code externalIPs} in Services, with which their authors could intercept traffic (CVE-2020-8554). */
final class DenyServiceExternalIps implements Checker {
  @Override
  public void check(Review review) {
    if (review.subject().is(Service.TYPE)
        && !addresses(review.old(Service.TYPE)).containsAll(addresses(review.object(Service.TYPE)))) {
      throw review.forbidden("Use of external IPs is denied by admission control");
    }
  }

  private static Set<String> addresses(Optional<Service> service) {
    return service.stream().flatMap(object -> object.spec().externalIPs().stream()).collect(Collectors.toSet());
  }
}
