package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.history.Naming;
import dev.keelson.orchestrator.controller.history.RevisionKeeper;
import dev.keelson.orchestrator.controller.history.RevisionKeeper.Revisions;
import dev.keelson.orchestrator.controller.history.RevisionOwner;
import dev.keelson.orchestrator.controller.pods.PodWriter;
import dev.keelson.orchestrator.controller.pods.SlowStart;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.apps.v1.ControllerRevision;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.DaemonSetStatus;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The controller of DaemonSets: runs one pod on each suitable node. Runs on ControlLoop workers. */
public final class DaemonSetController implements Controller {
  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<DaemonSet> sets;
  private final Lister<Node> nodes;
  private final DaemonPods pods;
  private final RevisionKeeper revisions;
  private final FailedPodBackoff failures = new FailedPodBackoff();
  private final DaemonActions actions;

  public DaemonSetController(ControllerContext context) {
    client = context.client();
    clock = context.clock();
    sets = context.informers().of(DaemonSet.TYPE);
    nodes = context.informers().of(Node.TYPE);
    pods = new DaemonPods(context);
    revisions = new RevisionKeeper(client, DaemonSet.TYPE,
        context.informers().of(ControllerRevision.TYPE), Naming.DAEMON_SET);
    actions = new DaemonActions(new PodWriter(client, context.events()), context.events(), pods.expectations(),
        failures, new SlowStart(context.threads()));
  }

  @Override
  public String name() {
    return "daemonset";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(DaemonSet.TYPE);
    sources.on(Pod.TYPE, (before, after) -> {
      after.ifPresent(pods::observe);
      Stream.of(before, after).flatMap(Optional::stream).flatMap(pods::setsOf).distinct().forEach(sources::enqueue);
    });
    sources.on(Node.TYPE, (before, after) -> {
      if (before.isEmpty() || after.isEmpty() || affectsPlacement(before.get(), after.get())) {
        sets.all().forEach(set -> sources.enqueue(ObjectKey.of(set)));
      }
    });
  }

  /** Nodes update their status all the time, but only labels and taints affect where pods can run. */
  private static boolean affectsPlacement(Node before, Node after) {
    return !before.metadata().labels().equals(after.metadata().labels())
        || !before.spec().taints().equals(after.spec().taints());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var set = sets.get(key);
    if (set.isEmpty()) {
      pods.expectations().forget(key);
      failures.forget(key);
      return Outcome.SETTLED;
    }
    return set.get().isDeleting() ? Outcome.SETTLED : syncSet(key, set.get());
  }

  private Outcome syncSet(ObjectKey key, DaemonSet set) {
    boolean caughtUp = pods.expectations().areMet(key);
    var history = revisions.sync(RevisionOwner.of(set));
    var hash = history.newest().label(DaemonPod.HASH);
    var fleet = DaemonSnapshot.of(set, nodes.all(), pods.claimPods(set), hash, clock.instant());
    var work = caughtUp ? actions.execute(fleet)
        : new DaemonActions.SyncResult(0, Optional.empty(), Optional.of(pods.expectations().timeLeft(key)));
    if (caughtUp && work.changes() == 0) {
      revisions.trim(history, liveRevisions(fleet, history), set.spec().revisionHistoryLimit().orElse(10));
    }
    writeStatus(set, DaemonStatus.of(fleet, caughtUp, history.collisions()));
    if (work.failure().isPresent()) {
      return new Outcome.RetryWithBackoff(work.failure().get());
    }
    return Stream.of(work.pause(), DaemonStatus.untilAvailable(fleet)).flatMap(Optional::stream)
        .min(Duration::compareTo)
        .map(Outcome::checkAgainAfter)
        .orElse(Outcome.SETTLED);
  }

  private static Set<String> liveRevisions(DaemonSnapshot fleet, Revisions history) {
    var live = new HashSet<String>();
    for (ControllerRevision revision : history.all()) {
      var hash = revision.label(DaemonPod.HASH);
      if (hash.equals(fleet.hash())
          || fleet.pods().values().stream().flatMap(List::stream).anyMatch(pod -> pod.hasRevision(hash))) {
        live.add(revision.name());
      }
    }
    return live;
  }

  private void writeStatus(DaemonSet set, DaemonSetStatus status) {
    if (!status.sameAs(set.status())) {
      client.updateStatus(DaemonSet.TYPE, set.copy().setStatus(status));
    }
  }
}
