package dev.keelson.orchestrator.server.page;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.status.Refusals;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Routes under {@code /keelson/} that the program which embeds the API server adds. Requests reach them after
 * authentication and authorization, as non-resource URLs. Thread-safe.
 */
public final class ProgramRoutes {
  public static final String PREFIX = "/keelson/";

  private final List<Route> routes = new CopyOnWriteArrayList<>();
  private volatile boolean complete;

  private record Route(String method, String path, PathHandler page, boolean selfAuthorizing) {
    boolean matches(String requested) {
      return path.endsWith("/") ? requested.startsWith(path) : requested.equals(path);
    }
  }

  /** Adds a route. A path that ends with a slash matches all paths below it. */
  public ProgramRoutes add(String method, String path, PathHandler page) {
    return add(new Route(method, path, page, false));
  }

  private ProgramRoutes add(Route route) {
    if (!route.path().startsWith(PREFIX)) {
      throw new IllegalArgumentException(route.path() + " is not under " + PREFIX);
    }
    routes.add(route);
    return this;
  }

  /** Adds a route that every authenticated user reaches. Its handler must check permissions itself. */
  public ProgramRoutes addSelfAuthorizing(String method, String path, PathHandler page) {
    return add(new Route(method, path, page, true));
  }

  /** Whether the route that would answer this request checks permissions itself. */
  public boolean isSelfAuthorizing(String method, String path) {
    return path.startsWith(PREFIX) && find(method, path).filter(Route::selfAuthorizing).isPresent();
  }

  private Optional<Route> find(String method, String path) {
    return routes.stream().filter(route -> route.matches(path) && route.method().equals(method)).findFirst();
  }

  /** Declares that all routes are added. Until then, clients get 503 instead of 404, so that they retry. */
  public void complete() {
    complete = true;
  }

  /** Handles a request, or returns false if there is no route for its path. */
  public boolean tryServe(ApiCall call) {
    var path = call.info().path();
    if (!path.startsWith(PREFIX)) {
      return false;
    }
    if (!complete) {
      throw Refusals.unavailable("the server is starting");
    }
    if (routes.stream().noneMatch(route -> route.matches(path))) {
      return false;
    }
    find(call.http().method(), path).orElseThrow(Refusals::methodNotAllowed).page().handle(call);
    return true;
  }
}
