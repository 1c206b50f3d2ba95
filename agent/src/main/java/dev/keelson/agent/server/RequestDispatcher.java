package dev.keelson.agent.server;

import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.client.review.ClientAuthentication;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives each request its own thread, which authenticates and authorizes the client, and calls the handler. */
final class RequestDispatcher implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);

  private final ClientAuthentication authentication;
  private final NodeAuthorization nodeAuthorization;
  private final RequestHandlers handlers;
  private final VolumeHandlers volumes;
  private final UpgradeHandler upgrades;
  private final Executor threads;

  RequestDispatcher(ClientAuthentication authentication, NodeAuthorization nodeAuthorization, RequestHandlers handlers,
      VolumeHandlers volumes, UpgradeHandler upgrades, Executor threads) {
    this.authentication = authentication;
    this.nodeAuthorization = nodeAuthorization;
    this.handlers = handlers;
    this.volumes = volumes;
    this.upgrades = upgrades;
    this.threads = threads;
  }

  @Override
  public void handle(HttpCall call) {
    threads.execute(() -> catchErrors(call, () -> {
      var route = Route.of(call.path());
      switch (route.page()) {
        case VolumeHandlers.STREAM_ENDPOINT -> volumes.handleRequest(call, route);
        case VolumeHandlers.ENDPOINT -> authorizeAndRun(call, () -> volumes.handleRequest(call, route));
        case UpgradeHandler.ENDPOINT -> authorizeAndRun(call, () -> upgrades.handleRequest(call));
        default -> authorizeAndRun(call, () -> handlers.handleRequest(call, route));
      }
    }));
  }

  @Override
  public void checkAccess(HttpCall call, Runnable admitted) {
    threads.execute(() -> catchErrors(call, () -> authorizeAndRun(call, admitted)));
  }

  /** Responds with 413, unless authentication or authorization fails. */
  @Override
  public void refuseBody(HttpCall call) {
    threads.execute(() ->
        catchErrors(call, () -> authorizeAndRun(call, () -> refuse(call, 413, "request body is too large"))));
  }

  private void authorizeAndRun(HttpCall call, Runnable action) {
    var route = Route.of(call.path());
    var user = authentication.identify(call);
    call.authenticated();
    // A server's peer probe skips authorization: the review could go to the very machine that is to be probed.
    if (!(route.page().equals(Machines.REACHABILITY_PATH) && user.name().equals(Machines.SERVER_USER))) {
      nodeAuthorization.require(user, NodePermission.of(call.method(), route));
    }
    action.run();
  }

  private static void catchErrors(HttpCall call, Runnable work) {
    try {
      work.run();
    } catch (Refusal refused) {
      refuse(call, refused.code(), refused.text());
    } catch (Unreachable failed) {
      refuse(call, 500, "failed to authenticate or authorize the request with the API server: " + failed.getMessage());
    } catch (RuntimeException | Error broken) {
      LOG.error("Failed to handle request {} {}", call.method(), call.path(), broken);
      refuse(call, 500, "Internal Server Error: " + broken.getMessage());
    }
  }

  static void refuse(HttpCall call, int status, String text) {
    try {
      call.respond(status, "text/plain; charset=utf-8", text.getBytes(StandardCharsets.UTF_8));
    } catch (IllegalStateException responded) {
      LOG.debug("{} {} failed after the response had started", call.method(), call.path(), responded);
    }
  }
}
