package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;

/** Handles one verb, on the request's thread. May block on the store. */
@FunctionalInterface
interface Endpoint {
  void handle(ApiCall call, ServedVersion served);
}
