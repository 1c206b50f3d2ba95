package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.endpoint.ListSizes;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.flow.Dispatcher;
import dev.keelson.orchestrator.flow.Flow;
import dev.keelson.orchestrator.flow.FlowReports;
import dev.keelson.orchestrator.flow.FlowRequest;
import dev.keelson.orchestrator.flow.FlowSchemas;
import dev.keelson.orchestrator.flow.FlowSettings;
import dev.keelson.orchestrator.flow.Pacer;
import dev.keelson.orchestrator.flow.Ticket;
import dev.keelson.orchestrator.flow.TimerThread;
import dev.keelson.orchestrator.flow.Verdict;
import dev.keelson.orchestrator.flow.WatchStart;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.server.background.FlowKeeper;
import dev.keelson.orchestrator.server.background.Follower;
import dev.keelson.orchestrator.server.background.Follower.Observer;
import dev.keelson.orchestrator.server.page.PathRouter;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchema;
import dev.keelson.orchestrator.types.flowcontrol.v1.PriorityLevelConfiguration;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;

/** Blocks a request's thread until pacing and its priority level let it execute. Thread-safe. */
final class FlowControl {
  /** A request may wait for its timeout divided by this, as in kube-apiserver. */
  private static final int WAIT_DIVISOR = 4;

  /** The level of controllers and scheduler, whose clients are never paced. */
  private static final String CONTROL_PLANE = "workload-high";

  /** {@code keelson hollow} acts for many nodes with the administrator's kubeconfig and this User-Agent. */
  private static final String HOLLOW_NODES = "kubelet";

  private final FlowSettings settings;
  private final FlowSchemas schemas = new FlowSchemas();
  private final TimerThread time;
  private final Dispatcher dispatcher;
  private final Pacer pacer;
  private final InFlight inFlight;
  private final ListSizes sizes;
  private final FlowReports reports;

  /** Returns when the stored schemas and levels are in effect. */
  FlowControl(FlowSettings settings, ResourceCatalog catalog, Closer parts) {
    this.settings = settings;
    this.time = parts.add(new TimerThread());
    this.dispatcher = new Dispatcher(settings.seats(), time);
    this.pacer = new Pacer(Runtime.getRuntime().availableProcessors(), time);
    this.inFlight = new InFlight(settings, time);
    this.sizes = new ListSizes(catalog);
    this.reports = new FlowReports(dispatcher, pacer, time);
    if (settings.fairness()) {
      follow(catalog, parts);
    }
  }

  /** Watches schemas and levels. The dispatcher learns of a level before the classifier, and forgets it after. */
  private void follow(ResourceCatalog catalog, Closer parts) {
    var levelObserver = Observer.of(PriorityLevelConfiguration::of, level -> {
      dispatcher.put(level);
      schemas.putLevel(level);
    }, level -> {
      schemas.removeLevel(level);
      dispatcher.remove(level);
    });
    var schemaObserver = Observer.of(FlowSchema::of, schemas::put, schemas::remove);
    var levels = parts.add(Follower.of(catalog, FlowKeeper.GROUP, FlowKeeper.LEVELS, levelObserver));
    parts.add(Follower.of(catalog, FlowKeeper.GROUP, FlowKeeper.SCHEMAS, schemaObserver)).synced().join();
    levels.synced().join();
  }

  Flow classify(User user, RequestInfo info) {
    return settings.fairness() ? schemas.classify(user, info) : Flow.NONE;
  }

  /** Runs a short request or a watch, or throws a refusal with status 429. */
  void run(ApiCall call, Flow flow, Duration timeout, Runnable request) {
    boolean watch = call.info().verb().equals("watch");
    // Clients in this process wait in LocalTransport instead.
    boolean local = call.http() instanceof LocalCall;
    if (!settings.fairness()) {
      if (watch) {
        request.run();
      } else {
        execute(call, local ? Ticket.FREE : enterWithoutFairness(call, timeout), request);
      }
      return;
    }
    var work = new FlowRequest(
        flow, call.user(), call.info(), sizes.bytes(call), time.nanos() + timeout.toNanos() / WAIT_DIVISOR);
    boolean exempt = dispatcher.isExempt(flow);
    try (var paced = local ? Ticket.FREE : pace(call, work, exempt)) {
      await(paced, call);
      try (var seats = local ? dispatcher.enterAtOnce(work) : dispatcher.enter(work)) {
        await(seats, call);
        if (watch) {
          WatchStart.run(request, () -> List.of(seats, paced).forEach(Ticket::close));
        } else {
          execute(call, exempt && !local ? inFlight.enterExempt(call.info(), timeout) : Ticket.FREE, request);
        }
      }
    }
  }

  private Ticket enterWithoutFairness(ApiCall call, Duration timeout) {
    return call.user().isIn(Names.MASTERS) ? inFlight.enterExempt(call.info(), timeout) : inFlight.enter(call.info());
  }

  private void execute(ApiCall call, Ticket ticket, Runnable request) {
    try (ticket) {
      await(ticket, call);
      inFlight.run(call.info(), request);
    }
  }

  private Ticket pace(ApiCall call, FlowRequest work, boolean exempt) {
    if (!settings.pacing()) {
      return Ticket.FREE;
    }
    var agent = exempt ? call.http().header("user-agent").orElse("") : "";
    if (work.flow().level().equals(CONTROL_PLANE) || agent.equals(HOLLOW_NODES)) {
      pacer.recordUnpaced(work);
      return Ticket.FREE;
    }
    return pacer.enter(work, origin(call.user(), exempt, agent, call.http().remoteAddress().getAddress()));
  }

  /**
   * Distinguishes clients that share a user: administrators by user agent and address, and anonymous ones (a joining
   * machine, a scanner) by address. Other users count as one client, or they could evade pacing by posing as many.
   */
  static int origin(User user, boolean exempt, String agent, InetAddress address) {
    if (exempt) {
      return Objects.hash(agent, address);
    }
    return user.name().equals(Names.ANONYMOUS) ? Objects.hashCode(address) : 0;
  }

  private static void await(Ticket ticket, ApiCall call) {
    if (!ticket.verdict().isDone()) {
      call.http().onDisconnect(ticket::cancel);
    }
    try {
      if (ticket.verdict().get() != Verdict.ADMITTED) {
        throw InFlight.tooManyRequests();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw Refusals.unavailable("the server is shutting down");
    } catch (ExecutionException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  List<Family> families() {
    var families = new ArrayList<>(settings.fairness() ? reports.families() : List.of());
    families.add(Family.labelled("apiserver_current_inflight_requests", Kind.GAUGE,
        "[STABLE] Maximal number of currently used inflight request limit of this apiserver per request kind in last"
            + " second.", inFlight::executingByKind));
    return families;
  }

  PathRouter addDebugRoutes(PathRouter pages) {
    if (settings.fairness()) {
      reports.debugEndpoints().forEach((path, text) -> pages.addUnlisted(path,
          call -> call.replyBytes(200, "text/plain; charset=utf-8", text.get().getBytes(StandardCharsets.UTF_8))));
    }
    return pages;
  }
}
