package dev.keelson.orchestrator.server.page;

import dev.keelson.orchestrator.call.ApiCall;

/** A handler for a path that is not a resource. */
@FunctionalInterface
public interface PathHandler {
  void handle(ApiCall call);
}
