package dev.keelson.orchestrator.server.page;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Refusals;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Routes under {@code /keelson/} that the program around the API server adds. Requests reach them after authentication
 * and authorization, as non-resource URLs. Any thread.
 */
public final class ProgramRoutes {
  private static final String PREFIX = "/keelson/";

  private final List<Route> routes = new CopyOnWriteArrayList<>();
  private volatile boolean complete;

  private record Route(String method, String path, Page page) {
    boolean matches(String requested) {
      return path.endsWith("/") ? requested.startsWith(path) : requested.equals(path);
    }
  }

  /** Adds a route. A path that ends with a slash matches all paths below it. */
  public ProgramRoutes add(String method, String path, Page page) {
    if (!path.startsWith(PREFIX)) {
      throw new IllegalArgumentException(path + " is not under " + PREFIX);
    }
    routes.add(new Route(method, path, page));
    return this;
  }

  /** All routes are added. Until then, clients are told to retry instead of that a route does not exist. */
  public void complete() {
    complete = true;
  }

  /** Answers a request, or returns false if there is no route for its path. */
  public boolean answer(ApiCall call) {
    var path = call.info().path();
    if (!path.startsWith(PREFIX)) {
      return false;
    }
    if (!complete) {
      throw Refusals.unavailable("the server is starting");
    }
    var matching = routes.stream().filter(route -> route.matches(path)).toList();
    if (matching.isEmpty()) {
      return false;
    }
    matching.stream().filter(route -> route.method().equals(call.http().method())).findFirst()
        .orElseThrow(Refusals::methodNotAllowed).page().answer(call);
    return true;
  }
}
