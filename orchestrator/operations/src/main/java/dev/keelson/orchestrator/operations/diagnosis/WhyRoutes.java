package dev.keelson.orchestrator.operations.diagnosis;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.service.PacketPath;
import dev.keelson.orchestrator.operations.diagnosis.service.ServiceFacts;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.scheduler.LiveExplainer;
import dev.keelson.orchestrator.scheduler.explain.Explanation;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.value.Names;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * Serves explanations of why a pod does not run and how a Service's traffic flows. Objects are read as the user, except
 * for the state that the scheduler's filters need. Thread-safe; runs on request threads.
 */
public final class WhyRoutes {
  public static final String POD = "/keelson/v1/why/pod";
  public static final String SERVICE = "/keelson/v1/why/service";

  private final ApiServer server;
  private final LiveExplainer explainer;
  private final ClusterNetwork network;
  private final ReadSlots slots = new ReadSlots();

  /** Loaded by the first request, not at the server's start. */
  private static final class Json {
    static final ObjectMapper MAPPER = new ObjectMapper();
  }

  private interface Route {
    Object explain(ApiCall call) throws InterruptedException;
  }

  private WhyRoutes(ApiServer server, LiveExplainer explainer, ClusterNetwork network) {
    this.server = server;
    this.explainer = explainer;
    this.network = network;
  }

  /** Closing the result releases the informers. */
  public static AutoCloseable addTo(
      ApiServer server, InformerPool informers, SchedulerConfiguration scheduler, ClusterNetwork network) {
    var added = new WhyRoutes(server, new LiveExplainer(informers, scheduler), network);
    server.routes().addSelfAuthorizing("GET", POD, call -> reply(call, added::pod))
        .addSelfAuthorizing("GET", SERVICE, call -> reply(call, added::service));
    return added.explainer;
  }

  private Explanation pod(ApiCall call) throws InterruptedException {
    var client = server.client(call.user());
    var pod = slots.run(() -> client.get(Pod.TYPE, key(call, "namespace", "name")));
    var facts = new Facts(new CachedSource(server, call.user()), SystemTime.CLOCK.instant());
    if (!pod.spec().nodeName().isEmpty() || pod.isDeleting() || PodPhases.isTerminal(pod)) {
      return slots.run(() -> PodProgress.explain(pod, facts));
    }
    // Holds no slot: the explainer reads from informers, and has its own queue.
    return explainer.explain(pod, facts.mayList(Node.TYPE, "") && facts.mayList(Pod.TYPE, ""));
  }

  private Object service(ApiCall call) throws InterruptedException {
    return slots.run(() -> PacketPath.of(facts(call), network));
  }

  private ServiceFacts facts(ApiCall call) {
    var client = server.client(call.user());
    var service = client.get(Service.TYPE, key(call, "namespace", "name"));
    var source = Optional.of(call).filter(_ -> !call.query().text("from").isEmpty())
        .map(_ -> client.get(Pod.TYPE,
            key(call, call.query().text("fromNamespace").isEmpty() ? "namespace" : "fromNamespace", "from")));
    return ServiceFacts.read(client, service, source);
  }

  /** Reads and validates two query parameters, which become segments of an API path. */
  private static ObjectKey key(ApiCall call, String namespaceParameter, String nameParameter) {
    var key = new ObjectKey(call.query().text(namespaceParameter), call.query().text(nameParameter));
    check(namespaceParameter, Names.labelErrors(key.namespace()));
    check(nameParameter, Names.subdomainErrors(key.name()));
    return key;
  }

  private static void check(String parameter, List<String> problems) {
    if (!problems.isEmpty()) {
      throw Refusals.badRequest("the query parameter " + parameter + " is missing or invalid: " + problems.getFirst());
    }
  }

  private static void reply(ApiCall call, Route route) {
    try {
      call.replyBytes(200, "application/json",
          Json.MAPPER.valueToTree(route.explain(call)).toString().getBytes(StandardCharsets.UTF_8));
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      throw Refusals.unavailable("the request was cancelled");
    }
  }
}
