package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.aggregate.Aggregator;
import dev.keelson.orchestrator.aggregate.Availability;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.discovery.DiscoveryHandler;
import dev.keelson.orchestrator.endpoint.Endpoints;
import dev.keelson.orchestrator.measure.ResourceMetrics;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.server.page.PathRouter;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.session.ConsoleLogin;
import java.util.Optional;

/** Finds the handler of a request. */
record Router(
    Aggregator others, Availability availability, ResourceMetrics metrics, Endpoints endpoints,
    ByClient<DiscoveryHandler> discovery, ProgramRoutes program, Optional<ConsoleLogin> console, PathRouter pages,
    Release release) {
  void route(ApiCall call) {
    if (others.tryForward(call, availability)) {
      return;
    }
    if (call.info().target().filter(target -> target.version().equals(ResourceMetrics.VERSION)).isPresent()) {
      metrics.handle(call);
    } else if (call.info().target().isPresent()) {
      if (!endpoints.tryServe(call)) {
        PathRouter.replyNotFound(call);
      }
    } else if (!discovery.of(call).tryServe(call) && !program.tryServe(call)
        && !(console.isPresent() && console.get().tryServe(call))) {
      pages.route(call);
    }
  }
}
