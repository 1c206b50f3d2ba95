package dev.keelson.agent.program;

import dev.keelson.agent.network.proxy.DisputedPods;
import dev.keelson.agent.node.Heartbeats;
import dev.keelson.agent.node.NodeEvents;
import dev.keelson.agent.node.StoredRegistration;
import dev.keelson.agent.offline.OfflineStart;
import dev.keelson.agent.offline.StateFile;
import dev.keelson.agent.pod.lifecycle.LostPods;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.agent.pod.lifecycle.StatusWriter;
import dev.keelson.agent.pod.staticpod.MirrorPods;
import dev.keelson.agent.runtime.container.Inventory;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.gc.GarbageCollector;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects the offline start to the node's registration, status reports and events. The thread "start" calls it; after
 * an offline start, the worker "reconnection" waits for the API.
 */
final class NodeOffline {
  private static final Logger LOG = LoggerFactory.getLogger(NodeOffline.class);

  /** Long enough to switch from a dead server to another. The container runtime starts meanwhile. */
  private static final Duration SERVER_WAIT = Duration.ofSeconds(6);

  private final String nodeName;
  private final Closer parts;
  private final OfflineStart start;
  private final LostPods lostPods;
  private final DisputedPods disputed = new DisputedPods();
  private final CompletableFuture<Void> timeout = new CompletableFuture<>();

  NodeOffline(AgentSettings settings, boolean enabled, ApiClient client, SecureRandom random, Closer parts) {
    this.nodeName = settings.name();
    this.parts = parts;
    this.lostPods = new LostPods(client, nodeName, ForwardClock.SYSTEM);
    // The CAs are read for each write. After their rotation, a new annotation of the Node causes a write.
    var file = new StateFile(settings.data(),
        () -> settings.name() + "\n" + Certificates.pem(new ServingIdentity(settings).caCertificates()), random);
    this.start = parts.add(enabled && !Files.exists(settings.data().resolve(StoredRegistration.REMOVED_FILE))
        ? OfflineStart.open(file, nodeName, client) : OfflineStart.disabled(file, nodeName, client));
    var _ = timeout.completeOnTimeout(null, SERVER_WAIT.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** See {@link OfflineStart#client}. */
  ApiClient client(ApiClient api) {
    return start.client(api);
  }

  /** See {@link OfflineStart#upToDate}. */
  CompletableFuture<Void> current() {
    return start.upToDate();
  }

  BiConsumer<ObjectKey, Report> reports(BiConsumer<ObjectKey, Report> next) {
    return readiness(next.andThen(start::reported));
  }

  /** Also for the reports of mirror pods, because endpoints have their UIDs and not those of the static pods. */
  BiConsumer<ObjectKey, Report> readiness(BiConsumer<ObjectKey, Report> next) {
    return next.andThen((_, report) -> disputed.reported(report.uid(), report.status()));
  }

  DisputedPods disputed() {
    return disputed;
  }

  /** Returns true when the node has registered, or false when it runs from its saved state instead. */
  boolean awaitCluster(Heartbeats heartbeats, StatusWriter reports, PodDependencies dependencies, EventRecorder events)
      throws CriFailure, InterruptedException {
    reports.inherited().forEach(start::reported);
    var inventory = Inventory.read(dependencies.cri());
    var summary = start.begin(inventory.sandboxes().stream().map(Inventory::podUid)
        .filter(uid -> inventory.sandbox(uid).isPresent()).collect(Collectors.toSet()), timeout);
    if (summary.isEmpty()) {
      awaitRegistered(heartbeats);
      var pods = lostPods.listAll();
      lostPods.markUnready(
          pods.stream().filter(pod -> !MirrorPods.isMirror(pod) && inventory.sandbox(pod.uid()).isEmpty()).toList());
      pods.stream().filter(pod -> Report.isMarkedUnready(pod) && inventory.sandbox(pod.uid()).isPresent())
          .forEach(disputed::inherited);
      reports.inherited().values().stream().filter(unsent -> inventory.sandbox(unsent.uid()).isPresent())
          .forEach(unsent -> disputed.reported(unsent.uid(), unsent.status())); // newer than the API's status
      return true;
    }
    LOG.info("No API server is reachable; {}", summary.get());
    reports.inherited().forEach(reports::offer); // now, or they would replace newer ones
    var _ = start.responded().thenRun(heartbeats::reportNow); // heartbeat retries are seconds apart by then
    var since = ForwardClock.SYSTEM.instant();
    var worker = Workers.SYSTEM.named("reconnection").dieOnFailure().start(() -> {
      try {
        awaitRegistered(heartbeats);
        reports.flush(); // The API still has the pods' former addresses.
        start.end();
        events.record(NodeEvents.reference(nodeName), EventType.WARNING, "StartedOffline",
            "Node %s reached no API server for %d s after its start; %s".formatted(nodeName,
                Duration.between(since, ForwardClock.SYSTEM.instant()).plus(SERVER_WAIT).toSeconds(), summary.get()));
        dependencies.volumes().renewTokens();
      } catch (IOException failed) {
        LOG.info("Failed to replace a saved service account token; will retry: {}", failed.getMessage());
      }
      return Next.done();
    });
    parts.<AutoCloseable>add(worker::cancel);
    return false;
  }

  private void awaitRegistered(Heartbeats heartbeats) throws InterruptedException {
    heartbeats.awaitRegistered();
    LOG.info("Registered as node {}", nodeName);
  }

  /** Waits for the sync with the API, only rotating logs: a cleanup would delete files of pods not started offline. */
  void awaitCurrent(Supplier<GarbageCollector> logRotation) {
    if (!current().isDone()) {
      try (var _ = logRotation.get()) {
        current().join();
      }
    }
  }
}
