package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.output.Presenter;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.registry.StoredObjects;

/** Handles GET of one object. */
final class GetEndpoint implements Endpoint {
  private final Presenter presenter;

  GetEndpoint(Presenter presenter) {
    this.presenter = presenter;
  }

  @Override
  public void handle(ApiCall call, ServedVersion served) {
    served.warnIfDeprecated(call);
    var target = call.target();
    var key = StoredObjects.key(served.stored(), target.namespace(), target.name());
    var entry = served.cache().get(key, ListOptions.get(call.query()))
        .orElseThrow(() -> served.notFound(target.name()));
    presenter.replyEntry(call, served, entry);
  }
}
