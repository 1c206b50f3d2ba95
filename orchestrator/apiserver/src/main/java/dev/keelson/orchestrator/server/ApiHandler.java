package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.audit.AuditContext;
import dev.keelson.orchestrator.audit.trail.Auditor;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.WaitTimer;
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
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to a thread of its own, checks access, and routes it to its handler. */
final class ApiHandler implements HttpHandler {
  private static final Logger LOG = LoggerFactory.getLogger(ApiHandler.class);
  private static final User NOBODY = new User("", "", List.of(), Map.of());

  private final AccessGate gate;
  private final Router router;
  private final Traffic traffic;
  private final FlowControl flows;
  private final Executor threads;
  private final InstantSource clock;
  private final Auditor auditor;
  private final Suspension suspension;

  /** {@code threads} must run each task on a thread that may block. */
  ApiHandler(
      AccessGate gate, Router router, Traffic traffic, FlowControl flows, Executor threads, InstantSource clock,
      Auditor auditor) {
    this.gate = gate;
    this.router = router;
    this.traffic = traffic;
    this.flows = flows;
    this.threads = threads;
    this.clock = clock;
    this.auditor = auditor;
    this.suspension = new Suspension(clock);
  }

  Suspension suspension() {
    return suspension;
  }

  @Override
  public void handle(HttpCall http) {
    threads.execute(() -> serve(http));
  }

  /** Checks access before the body arrives, so that unauthorized clients cannot send megabytes. */
  @Override
  public void checkAccess(HttpCall http, Runnable admitted) {
    threads.execute(() -> auditor.runCheck(http, auditId -> {
      var anonymousCall = new ApiCall(http, RequestReader.read(http), NOBODY, auditId);
      guarded(anonymousCall, () -> {
        gate.authorize(authenticate(http, anonymousCall.info()), http, anonymousCall.info());
        admitted.run();
      });
    }));
  }

  @Override
  public void refuseBody(HttpCall http) {
    threads.execute(() -> serve(http, info -> {
      var _ = authenticate(http, info); // for the audit event
      throw Refusals.tooLarge("Request entity too large: limit is " + ApiServer.BODY_BYTES_MAX);
    }));
  }

  /** Serves a request of an authenticated user, on the caller's thread. */
  void serve(HttpCall http, User user) {
    serve(http, _ -> {
      AuditContext.current().authenticated(user);
      return user;
    });
  }

  private void serve(HttpCall http) {
    traffic.arrived(http);
    serve(http, info -> authenticate(http, info));
  }

  private User authenticate(HttpCall http, RequestInfo info) {
    if (info.target().isPresent()) {
      suspension.check();
    }
    var user = gate.authenticate(http, info);
    if (!user.equals(User.ANONYMOUS)) {
      http.authenticated();
    }
    return user;
  }

  private void serve(HttpCall http, Function<RequestInfo, User> authentication) {
    auditor.run(http, auditId -> serve(new ApiCall(http, RequestReader.read(http), NOBODY, auditId), authentication));
  }

  private void serve(ApiCall anonymousCall, Function<RequestInfo, User> authentication) {
    var begun = clock.instant();
    var waits = new WaitTimer(clock);
    guarded(anonymousCall, () -> {
      boolean wasCurrent = gate.isCurrent();
      var user = authentication.apply(anonymousCall.info());
      var flow = flows.classify(user, anonymousCall.info());
      var call = new ApiCall(
          anonymousCall.http(), anonymousCall.info(), user, anonymousCall.auditId(), flow, router.release());
      // Forbidden requests wait like others, because a client may repeat them in a tight loop too.
      waits.bind(() -> guarded(call, () -> traffic.run(call, flow, () -> {
        gate.catchUp(call, wasCurrent);
        gate.authorize(user, call.http(), call.info());
        // A webhook may have taken longer than the request's timeout.
        if (call.status() != 0 || Thread.currentThread().isInterrupted()) {
          throw Refusals.unavailable("the request was canceled before it was executed");
        }
        router.route(call);
      })));
      traffic.ended(call, Duration.between(begun, clock.instant()), waits.total());
    });
    if (anonymousCall.status() != 0) {
      traffic.ended(anonymousCall, Duration.between(begun, clock.instant()), waits.total());
    }
  }

  private static void guarded(ApiCall call, Runnable work) {
    try {
      work.run();
    } catch (Refusal refusal) {
      refuse(call, refusal);
    } catch (RuntimeException | Error broken) {
      LOG.error("Failed to handle {} {}", call.http().method(), call.http().path(), broken);
      AuditContext.current().failed(broken);
      refuse(call, Refusals.internal(String.valueOf(broken.getMessage())));
    }
  }

  private static void refuse(ApiCall call, Refusal refusal) {
    try {
      call.refuse(refusal);
    } catch (IllegalStateException alreadyStarted) {
      LOG.debug("{} {} failed after the response had started", call.http().method(), call.http().path(),
          alreadyStarted);
    }
  }
}
