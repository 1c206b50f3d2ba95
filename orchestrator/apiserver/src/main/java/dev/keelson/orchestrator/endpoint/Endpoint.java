package dev.keelson.orchestrator.endpoint;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.served.Served;

/** Handles one verb, on the request's thread. May block on the store. */
@FunctionalInterface
interface Endpoint {
  void answer(ApiCall call, Served served);
}
