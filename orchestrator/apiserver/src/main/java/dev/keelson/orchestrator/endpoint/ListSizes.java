package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.Selections;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.status.Refusal;

/** Estimates how much a request for a collection will read. Never waits, and starts no cache. */
public record ListSizes(ResourceCatalog catalog) {
  /** Returns the estimate for a list, or a watch with initial events; 0 for other requests. */
  public long bytes(ApiCall call) {
    var verb = call.info().verb();
    if (call.info().target().isEmpty() || !(verb.equals("list") || (verb.equals("watch") && hasInitialEvents(call)))) {
      return 0;
    }
    try {
      return catalog.find(call).map(served -> bytes(call, served)).orElse(0L);
    } catch (Refusal invalid) {
      return 0; // The endpoint reports it, after authorization.
    }
  }

  private static boolean hasInitialEvents(ApiCall call) {
    var version = call.query().text("resourceVersion");
    return version.isEmpty() || version.equals("0") || call.query().flag("sendInitialEvents");
  }

  private static long bytes(ApiCall call, ServedVersion served) {
    long objectsMax = Long.MAX_VALUE;
    if (call.info().verb().equals("list")) {
      var query = ListOptions.list(call.query());
      if (query.limit() > 0 && !(query.at() instanceof ReadPoint.Any)) {
        objectsMax = query.limit();
      }
    }
    var selection = Selections.of(call, served);
    // Matching fields may call a conversion webhook, and the request has not been authorized yet.
    boolean mayConvert = served.isConverted() && !call.query().text("fieldSelector").isEmpty();
    return served.cache().estimateBytes(mayConvert ? Selection.all(selection.prefix()) : selection, objectsMax);
  }
}
