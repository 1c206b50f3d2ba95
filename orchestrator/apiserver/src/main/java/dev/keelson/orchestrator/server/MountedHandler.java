package dev.keelson.orchestrator.server;

import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.util.Optional;

/**
 * Passes the requests below one path to a handler of the embedding program, and all others to the API. That handler
 * gets no authentication, flow control, timeout or audit. Thread-safe.
 */
final class MountedHandler implements HttpHandler {
  private final HttpHandler api;
  private volatile Optional<Mount> mount = Optional.empty();

  private record Mount(String prefix, HttpHandler handler) {}

  MountedHandler(HttpHandler api) {
    this.api = api;
  }

  void mount(String prefix, HttpHandler handler) {
    mount = Optional.of(new Mount(prefix, handler));
  }

  private HttpHandler handlerOf(String target) {
    var current = mount;
    return current.isPresent() && target.startsWith(current.get().prefix()) ? current.get().handler() : api;
  }

  @Override
  public void handle(HttpCall call) {
    handlerOf(call.target()).handle(call);
  }

  @Override
  public void checkAccess(HttpCall call, Runnable admitted) {
    handlerOf(call.target()).checkAccess(call, admitted);
  }

  @Override
  public int bodyBytesMax(CharSequence target, int usual) {
    return handlerOf(target.toString()).bodyBytesMax(target, usual);
  }

  @Override
  public void refuseBody(HttpCall call) {
    handlerOf(call.target()).refuseBody(call);
  }
}
