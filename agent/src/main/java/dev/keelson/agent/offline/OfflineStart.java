package dev.keelson.agent.offline;

import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.join.LockOut;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the saved state, and decides once per process whether the node runs from it. The worker "API probe" waits for a
 * server; the public methods are for any thread.
 */
public final class OfflineStart implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(OfflineStart.class);
  private static final Duration PROBE_PAUSE = Duration.ofMillis(500);

  private final SavedObjects saved;
  private final OfflineSwitch replay = new OfflineSwitch();
  private final Optional<StateWriter> writer;
  private final Worker probe;
  private final CompletableFuture<Void> responded = new CompletableFuture<>();
  /** The uid of the Node in the file. It is set before the probe starts. */
  private String savedUid = "";

  private OfflineStart(Optional<StateFile> file, String nodeName, ApiClient api) {
    this.saved = new SavedObjects(nodeName);
    var client = new SavingClient(api, saved, replay);
    this.writer = file.map(stateFile -> new StateWriter(stateFile, client.saved(), client));
    this.probe = Workers.SYSTEM.named("API probe").dieOnFailure().build(() -> probe(api));
  }

  /** Reads the file. An unusable file is logged and deleted. */
  public static OfflineStart open(StateFile file, String nodeName, ApiClient api) {
    var start = new OfflineStart(Optional.of(file), nodeName, api);
    try {
      start.saved.load(file.read());
    } catch (IOException unusable) {
      LOG.warn("Discarding {}; pods will wait for an API server: {}", file, unusable.getMessage());
      file.delete();
    }
    if (start.saved.isUsable()) {
      start.savedUid = start.saved.node().map(Node::uid).orElse("");
      start.probe.start();
    } else {
      start.replay.goOnline();
    }
    start.writer.ifPresent(StateWriter::start);
    return start;
  }

  /** Deletes the file, and saves nothing. */
  public static OfflineStart disabled(StateFile file, String nodeName, ApiClient api) {
    file.delete();
    var start = new OfflineStart(Optional.empty(), nodeName, api);
    start.replay.goOnline();
    return start;
  }

  /** The selection whose pods are saved. */
  public static Selection podsOf(String nodeName) {
    return Selection.ofFields("spec.nodeName=" + nodeName);
  }

  /** A client for the parts that must work offline. Its responses do not prove that the API is reachable. */
  public ApiClient client(ApiClient api) {
    return writer.isEmpty() ? api : new SavingClient(api, saved, replay);
  }

  /** Records a new status of a pod, including those of static pods. */
  public void reported(ObjectKey pod, Report report) {
    saved.reported(pod, report);
    replay.podsChanged();
  }

  /** Reads the Node until a server responds, which needs a quorum. */
  private Next probe(ApiClient api) {
    return replay.upToDate().isDone() || responds(api) ? Next.done() : Next.after(PROBE_PAUSE);
  }

  private boolean responds(ApiClient api) {
    try {
      if (!api.get(Node.TYPE, ObjectKey.of(saved.nodeName())).uid().equals(savedUid)) {
        forgetPods();
      }
    } catch (Refusal refused) {
      if (LockOut.isRefusal(refused)) {
        forgetPods();
      }
      if (refused.reason() == Reason.UNAUTHORIZED) {
        replay.stayOnline();
      }
      if (refused.reason() != Reason.NOT_FOUND || refused.isUnknownResource()) {
        return false;
      }
      forgetPods();
    } catch (RuntimeException failed) { // The heartbeats log the cause.
      return false;
    }
    replay.stayOnline();
    responded.complete(null);
    return true;
  }

  /** Drops the saved pods. A removed machine never registers, so no list from the API would stop them. */
  private synchronized void forgetPods() {
    if (!replay.isOnline()) {
      LOG.info("Node {} was deleted while this agent was away; discarding its saved pods", saved.nodeName());
      saved.replace(ResourceTypes.PODS, List.of());
      replay.podsChanged();
    }
  }

  /**
   * Switches to the saved state if no server responds in time. If the agent has only restarted, its pods and network
   * rules stay as they are instead, because they may be newer than the file.
   *
   * @param sandboxed the uids of the pods that have a running sandbox
   * @param timeout completes when the servers have had enough time
   * @return what was started and withheld; empty if the node waits for the API
   */
  public Optional<String> begin(Set<String> sandboxed, CompletableFuture<?> timeout) {
    var pods = saved.pods();
    boolean restarted = !saved.knows(SavedKey.OFFLINE) && pods.stream().map(Pod::uid).anyMatch(sandboxed::contains);
    var plan = restarted ? StartPlan.NONE : StartPlan.of(pods, saved::volumeOf);
    if (!plan.started().isEmpty()) {
      CompletableFuture.anyOf(replay.upToDate(), timeout).join();
      if (replay.goOffline(new OfflineView(saved, plan, sandboxed))) {
        saved.markOffline();
        return Optional.of(plan.summary());
      }
    }
    end();
    return Optional.empty();
  }

  /** Switches to the API. Informers list again, and report only the differences. */
  public synchronized void end() {
    saved.remove(SavedKey.OFFLINE);
    replay.goOnline();
  }

  /** Completes within half a second after a server has become available, if there is a saved state. */
  public CompletableFuture<Void> responded() {
    return responded;
  }

  /** Completes when no informer holds saved objects, or ever will. Until then, the list of pods is incomplete. */
  public CompletableFuture<Void> upToDate() {
    return replay.upToDate();
  }

  @Override
  public void close() {
    probe.cancel();
    writer.ifPresent(StateWriter::close);
  }
}
