package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.flow.FlowSchemas;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.request.RequestReader;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.serving.http.HttpHandler;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to a thread of its own, checks access, and routes it to its handler. */
final class ApiHandler implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ApiHandler.class);
  private static final User NOBODY = new User("", "", List.of(), Map.of());

  private final Gate gate;
  private final Router router;
  private final Traffic traffic;
  private final FlowSchemas flows;
  private final Executor threads;
  private final InstantSource clock;
  private final RandomGenerator random;

  /**
   * Serves on threads.
   *
   * @param threads runs each task on a thread that may wait
   */
  ApiHandler(
      Gate gate, Router router, Traffic traffic, FlowSchemas flows, Executor threads, InstantSource clock,
      RandomGenerator random) {
    this.gate = gate;
    this.router = router;
    this.traffic = traffic;
    this.flows = flows;
    this.threads = threads;
    this.clock = clock;
    this.random = random;
  }

  @Override
  public void handle(HttpCall http) {
    threads.execute(() -> serve(http));
  }

  /** Clients without authentication are rejected before they have sent megabytes. */
  @Override
  public void checkAccess(HttpCall http, Runnable admitted) {
    threads.execute(() -> {
      var anonymousCall = new ApiCall(http, RequestReader.read(http), NOBODY, auditId());
      guarded(anonymousCall, () -> {
        gate.authorize(authenticate(http, anonymousCall.info()), http, anonymousCall.info());
        admitted.run();
      });
    });
  }

  @Override
  public void refuseBody(HttpCall http) {
    var call = new ApiCall(http, RequestReader.read(http), NOBODY, auditId());
    call.refuse(Refusals.tooLarge("Request entity too large: limit is " + ApiServer.BODY_BYTES_MAX));
  }

  /** Serves a request of an authenticated user, on the caller's thread. */
  void serve(HttpCall http, User user) {
    serve(http, _ -> user);
  }

  private void serve(HttpCall http) {
    serve(http, info -> authenticate(http, info));
  }

  private User authenticate(HttpCall http, RequestInfo info) {
    var user = gate.authenticate(http, info);
    if (!user.equals(User.ANONYMOUS)) {
      http.authenticated();
    }
    return user;
  }

  private void serve(HttpCall http, Function<RequestInfo, User> authentication) {
    var begun = clock.instant();
    var anonymousCall = new ApiCall(http, RequestReader.read(http), NOBODY, auditId());
    guarded(anonymousCall, () -> {
      var call = admitted(anonymousCall, authentication.apply(anonymousCall.info()));
      guarded(call, () -> traffic.run(call, () -> router.answer(call)));
      traffic.ended(call, Duration.between(begun, clock.instant()));
    });
    if (anonymousCall.status() != 0) {
      traffic.ended(anonymousCall, Duration.between(begun, clock.instant()));
    }
  }

  private ApiCall admitted(ApiCall anonymousCall, User user) {
    gate.authorize(user, anonymousCall.http(), anonymousCall.info());
    return new ApiCall(
        anonymousCall.http(), anonymousCall.info(), user, anonymousCall.auditId(),
        flows.of(user, anonymousCall.info()));
  }

  private static void guarded(ApiCall call, Runnable work) {
    try {
      work.run();
    } catch (Refusal refusal) {
      refuse(call, refusal);
    } catch (RuntimeException | Error broken) {
      LOG.error("Failed to handle {} {}", call.http().method(), call.http().path(), broken);
      refuse(call, Refusals.internal(String.valueOf(broken.getMessage())));
    }
  }

  private static void refuse(ApiCall call, Refusal refusal) {
    try {
      call.refuse(refusal);
    } catch (IllegalStateException answered) {
      LOG.debug("{} {} failed after the response had started", call.http().method(), call.http().path(), answered);
    }
  }

  private String auditId() {
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }
}
