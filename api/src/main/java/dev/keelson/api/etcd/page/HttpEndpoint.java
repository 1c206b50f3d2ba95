package dev.keelson.api.etcd.page;

import dev.keelson.serving.http.HttpCall;

/** Responds to requests for one path. Runs on the event loop; must not block. */
@FunctionalInterface
public interface HttpEndpoint {
  void serve(HttpCall call);
}
