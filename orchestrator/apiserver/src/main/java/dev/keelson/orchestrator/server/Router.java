package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.aggregate.Aggregator;
import dev.keelson.orchestrator.aggregate.Availability;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.discovery.DiscoveryPages;
import dev.keelson.orchestrator.endpoint.Endpoints;
import dev.keelson.orchestrator.measure.ResourceMetrics;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.server.page.Pages;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.session.ConsoleLogin;
import java.util.Optional;

/** Finds the handler of a request. */
record Router(
    Aggregator others, Availability availability, ResourceMetrics metrics, Endpoints endpoints,
    ByClient<DiscoveryPages> discovery, ProgramRoutes program, Optional<ConsoleLogin> console, Pages pages,
    Release release) {
  void answer(ApiCall call) {
    if (others.answer(call, availability)) {
      return;
    }
    if (call.info().target().filter(target -> target.version().equals(ResourceMetrics.VERSION)).isPresent()) {
      metrics.answer(call);
    } else if (call.info().target().isPresent()) {
      if (!endpoints.answer(call)) {
        Pages.unknown(call);
      }
    } else if (!discovery.of(call).answer(call) && !program.answer(call)
        && !(console.isPresent() && console.get().answer(call))) {
      pages.answer(call);
    }
  }
}
