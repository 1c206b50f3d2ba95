package dev.keelson.api.etcd.console;

import dev.keelson.api.etcd.auth.Auth;
import dev.keelson.api.etcd.browse.ConsoleUser;
import dev.keelson.api.etcd.browse.StoreRoutes;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.base.worker.Threads;
import dev.keelson.console.ConsoleFiles;
import dev.keelson.console.CsrfCheck;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.util.List;
import java.util.function.LongSupplier;

/** Serves the console and its routes at the client URLs. */
public final class StoreConsole implements HttpHandler {
  /** All paths of the console begin with one of these. */
  public static final List<String> PREFIXES = List.of("/ui", StoreRoutes.PREFIX);

  private static final String SESSION = ConsoleFiles.ROOT + "session";

  private final ConsoleFiles files = new ConsoleFiles();
  private final SessionHandler sessionHandler;
  private final StoreRoutes routes;

  public StoreConsole(Auth auth, StoreRoutes routes, LongSupplier monotonicNanos) {
    this.sessionHandler = new SessionHandler(auth, new Sessions(monotonicNanos));
    this.routes = routes;
  }

  @Override
  public void handle(HttpCall call) {
    if (call.path().equals(SESSION)) {
      requireSameOrigin(call, sessionHandler::handle);
    } else if (call.path().startsWith(StoreRoutes.PREFIX)) {
      requireSameOrigin(call, this::route);
    } else if (ConsoleFiles.isConsolePath(call.path())) {
      Threads.start("console file", () -> files.serve(call));
    } else {
      TextResponses.notFound(call);
    }
  }

  /** Browsers send cookies and client certificates with the requests of other pages too. */
  private static void requireSameOrigin(HttpCall call, HttpHandler handler) {
    CsrfCheck.problem(call)
        .ifPresentOrElse(problem -> new Responses(call).refuse(403, problem), () -> handler.handle(call));
  }

  private void route(HttpCall call) {
    var responses = new Responses(call);
    if (!call.method().equals("POST")) {
      responses.refuse(405, "the routes of the store take only POST");
      return;
    }
    sessionHandler.user(call).ifPresentOrElse(
        user -> routes.handle(call, new ConsoleUser(user, user, call.clientCertificates()), responses),
        () -> responses.refuse(401, "log in with the name and password of an etcd user"));
  }
}
