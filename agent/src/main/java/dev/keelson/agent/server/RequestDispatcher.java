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
  private final RequestHandlers pages;
  private final VolumeHandlers volumes;
  private final UpgradeHandler upgrades;
  private final Executor threads;

  RequestDispatcher(ClientAuthentication authentication, NodeAuthorization nodeAuthorization, RequestHandlers pages,
      VolumeHandlers volumes, UpgradeHandler upgrades, Executor threads) {
    this.authentication = authentication;
    this.nodeAuthorization = nodeAuthorization;
    this.pages = pages;
    this.volumes = volumes;
    this.upgrades = upgrades;
    this.threads = threads;
  }

  @Override
  public void handle(HttpCall call) {
    threads.execute(() -> guard(call, () -> {
      var route = Route.of(call.path());
      switch (route.page()) {
        case VolumeHandlers.STREAM_PAGE -> volumes.answer(call, route);
        case VolumeHandlers.PAGE -> serve(call, () -> volumes.answer(call, route));
        case UpgradeHandler.PAGE -> serve(call, () -> upgrades.answer(call));
        default -> serve(call, () -> pages.answer(call, route));
      }
    }));
  }

  @Override
  public void checkAccess(HttpCall call, Runnable admitted) {
    threads.execute(() -> guard(call, () -> serve(call, admitted)));
  }

  /** Responds with 413, unless authentication or authorization fails. */
  @Override
  public void refuseBody(HttpCall call) {
    threads.execute(() -> guard(call, () -> serve(call, () -> refuse(call, 413, "request body is too large"))));
  }

  private void serve(HttpCall call, Runnable answer) {
    var route = Route.of(call.path());
    var user = authentication.identify(call);
    call.authenticated();
    // A server's peer probe skips authorization: the review could go to the very machine that is to be probed.
    if (!(route.page().equals(Machines.PAGE) && user.name().equals(Machines.SERVER_USER))) {
      nodeAuthorization.require(user, NodePermission.of(call.method(), route));
    }
    answer.run();
  }

  private static void guard(HttpCall call, Runnable work) {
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
    } catch (IllegalStateException answered) {
      LOG.debug("{} {} failed after the response had started", call.method(), call.path(), answered);
    }
  }
}
