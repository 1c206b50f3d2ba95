package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.Selections;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;

/** Handles GET of a collection. */
final class ListEndpoint implements Endpoint {
  private final Presenter presenter;

  ListEndpoint(Presenter presenter) {
    this.presenter = presenter;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    served.warnIfDeprecated(call);
    var query = ListOptions.list(call.query());
    var seen = served.seenBy(call.user());
    presenter.list(call, seen, seen.cache().list(query, Selections.of(call, seen)));
  }
}
