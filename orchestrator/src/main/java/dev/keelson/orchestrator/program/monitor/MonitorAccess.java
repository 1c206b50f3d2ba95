package dev.keelson.orchestrator.program.monitor;

import dev.keelson.orchestrator.call.StatusJson;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.review.Access;
import dev.keelson.orchestrator.client.review.AccessReviews;
import dev.keelson.orchestrator.client.review.ClientAuthentication;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates and authorizes requests for the monitoring endpoints through the API server, each on its own thread.
 */
final class MonitorAccess implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(MonitorAccess.class);

  private final ClientAuthentication authentication;
  private final AccessReviews reviews;
  private final MonitorEndpoints endpoints;
  private final Executor threads;

  MonitorAccess(ClientAuthentication authentication, AccessReviews reviews, MonitorEndpoints endpoints,
      Executor threads) {
    this.authentication = authentication;
    this.reviews = reviews;
    this.endpoints = endpoints;
    this.threads = threads;
  }

  /** Health endpoints need no authorization, because they must work while the API server is down. */
  @Override
  public void handle(HttpCall call) {
    if (MonitorEndpoints.isPublic(call.path())) {
      endpoints.serveAuthorized(call);
    } else {
      threads.execute(() -> serve(call));
    }
  }

  private void serve(HttpCall call) {
    try {
      check(call);
      endpoints.serveAuthorized(call);
    } catch (Refusal refused) {
      refuse(call, refused);
    } catch (Unreachable unreachable) {
      refuse(call, Refusals.internal("failed to check access with the API server: " + unreachable.getMessage()));
    } catch (RuntimeException | Error broken) {
      LOG.error("Failed to handle the request {} {}", call.method(), call.path(), broken);
      refuse(call, Refusals.internal(String.valueOf(broken.getMessage())));
    }
  }

  private void check(HttpCall call) {
    boolean anonymous = call.clientCertificates().isEmpty() && call.header("authorization").isEmpty();
    var user = anonymous ? User.ANONYMOUS : authentication.identify(call);
    var verb = call.method().toLowerCase(Locale.ROOT);
    if (!reviews.allows(user, new Access.ToPath(verb, call.path()))) {
      throw new Refusal(Reason.FORBIDDEN,
          "forbidden: User \"%s\" cannot %s path \"%s\"".formatted(user.name(), verb, call.path()), Details.NONE);
    }
    call.authenticated();
  }

  private static void refuse(HttpCall call, Refusal refusal) {
    call.respond(refusal.code(), "application/json",
        StatusJson.of(refusal).toString().getBytes(StandardCharsets.UTF_8));
  }
}
