package dev.keelson.orchestrator.scheduler;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.controller.binding.BinderController;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.read.NodeReader;
import dev.keelson.orchestrator.scheduler.snapshot.read.PodReader;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** An API server with a scheduler, and nodes that exist on paper. */
final class SmallCluster implements AutoCloseable {
  private static final long MOMENT_MILLIS = 100;

  private final WorkMetrics metrics = new WorkMetrics();
  private final LiveApi api;
  private final ApiClient admin;
  private final Informers seen;
  private final Semaphore changes = new Semaphore(0);
  private final Closer parts = new Closer();

  SmallCluster(Path directory) {
    api = parts.add(LiveApi.start(directory));
    admin = api.admin();
    seen = parts.add(new InformerPool(admin, new SplittableRandom(1)).open());
    seen.listen(ResourceTypes.PODS, (_, _) -> changes.release());
    seen.listen(ResourceTypes.EVENTS, (_, _) -> changes.release());
  }

  /** What the scheduler tells Prometheus of itself. */
  String figures() {
    return new String(new Registry(metrics.families()).render(), StandardCharsets.UTF_8);
  }

  ApiClient admin() {
    return admin;
  }

  /** Answers what ends it. */
  LiveScheduler startScheduler(long seed) {
    return startScheduler(seed, (_, _, _, _) -> { });
  }

  /** @param first hears of each event before it is written */
  LiveScheduler startScheduler(long seed, EventRecorder first) {
    return startScheduler(seed, first, SchedulerConfiguration.defaults());
  }

  LiveScheduler startScheduler(long seed, EventRecorder first, SchedulerConfiguration configuration) {
    var client = api.user("system:kube-scheduler");
    var informers = parts.add(new InformerPool(client, new SplittableRandom(seed)).open());
    var events = parts.add(EventWriter.start(client, Clock.systemUTC()));
    var recorder = events.recorder(new EventSource("default-scheduler", ""));
    EventRecorder both = (about, type, reason, message) -> {
      first.record(about, type, reason, message);
      recorder.record(about, type, reason, message);
    };
    var dependencies = new LiveScheduler.Dependencies(client, both,
        Clock.systemUTC(), new SplittableRandom(seed), metrics.scheduler());
    return parts.add(LiveScheduler.start(dependencies, informers, configuration));
  }

  /** Binds volumes and claims. */
  void startBinder() {
    api.run("persistent-volume-binder", 1, BinderController::new);
  }

  void node(String name, String allocatable) {
    var labels = "{kubernetes.io/hostname: " + name + "}";
    var node = admin.create(ResourceTypes.NODES, "",
        Yaml.object("{metadata: {name: " + name + ", labels: " + labels + "}}"));
    node.set("status", Yaml.node("{allocatable: {%s}, capacity: {%s}}".formatted(allocatable, allocatable)));
    admin.updateStatus(ResourceTypes.NODES, node);
    // As the controller does once a node is ready.
    admin.patch(ResourceTypes.NODES, ObjectKey.of(name), Patch.merge(Yaml.node("{spec: {taints: null}}")));
  }

  /** Nobody takes pods away from these nodes, so they go at once. */
  void pod(String name, String requests, String spec) {
    admin.create(ResourceTypes.PODS, "default", Yaml.object("""
        {metadata: {name: %s}, spec: {terminationGracePeriodSeconds: 0,
         containers: [{name: c, image: i, resources: {requests: {%s}}}] %s}}
        """.formatted(name, requests, spec.isEmpty() ? "" : ", " + spec)));
  }

  void delete(String pod) {
    admin.delete(ResourceTypes.PODS, new ObjectKey("default", pod), Deletion.defaults().graceSeconds(0));
  }

  ObjectNode pod(String name) {
    return admin.get(ResourceTypes.PODS, new ObjectKey("default", name));
  }

  String nodeOf(String pod) {
    return pod(pod).path("spec").path("nodeName").asText("");
  }

  List<ObjectNode> pods() {
    return admin.list(ResourceTypes.PODS, Selection.of("default")).items();
  }

  List<PodInfo> podInfos() {
    return pods().stream().map(Pod::of).map(PodReader::read).toList();
  }

  /** Nodes with the pods that are bound to them. */
  List<NodeInfo> nodes() {
    var pods = podInfos();
    return admin.list(Node.TYPE, Selection.ALL).stream().map(NodeReader::read).map(facts -> {
      var node = NodeInfo.empty(facts);
      for (var pod : pods) {
        node = pod.placement().node().equals(facts.name()) ? node.plus(pod) : node;
      }
      return node;
    }).toList();
  }

  String condition(String pod) {
    for (var condition : pod(pod).path("status").path("conditions")) {
      if (condition.path("type").asText().equals("PodScheduled")) {
        return condition.path("status").asText() + " " + condition.path("reason").asText("") + ": "
            + condition.path("message").asText("");
      }
    }
    return "";
  }

  boolean hasEvent(String pod, String reason, String message) {
    return admin.list(ResourceTypes.EVENTS, Selection.of("default")).items().stream()
        .filter(event -> event.path("involvedObject").path("name").asText().equals(pod))
        .filter(event -> event.path("source").path("component").asText().equals("default-scheduler"))
        .anyMatch(event -> event.path("reason").asText().equals(reason)
            && event.path("message").asText().startsWith(message));
  }

  /** Looks after every change of a pod or event, and now and then: nobody says so when a figure has changed. */
  void await(String what, BooleanSupplier holds) throws InterruptedException {
    var patience = new Patience();
    while (!holds.getAsBoolean()) {
      if (changes.tryAcquire(MOMENT_MILLIS, TimeUnit.MILLISECONDS)) {
        patience = new Patience();
      } else if (!patience.lasts()) {
        throw new AssertionError("nothing more happens, and not yet: " + what + "\n" + pods().stream()
            .map(pod -> Metadata.name(pod) + " " + pod.path("spec").path("nodeName").asText("-") + " "
                + pod.path("status").path("conditions")).toList());
      }
      changes.drainPermits();
    }
  }

  @Override
  public void close() {
    parts.close();
  }
}
