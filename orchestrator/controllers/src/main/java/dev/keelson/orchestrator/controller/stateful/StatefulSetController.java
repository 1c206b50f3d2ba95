package dev.keelson.orchestrator.controller.stateful;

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
import dev.keelson.orchestrator.controller.pods.Adoption;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.PodWriter;
import dev.keelson.orchestrator.controller.pods.SlowStart;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.apps.v1.ControllerRevision;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSetStatus;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The controller of StatefulSets: maintains pods with ordinals, in order. Runs on ControlLoop workers. */
public final class StatefulSetController implements Controller {
  private final ApiClient client;
  private final InstantSource clock;
  private final Lister<StatefulSet> sets;
  private final Lister<Pod> pods;
  private final Adoption<Pod> adoption;
  private final RevisionKeeper revisions;
  private final StatefulSetActions actions;
  private final SlowStart slowStart;

  public StatefulSetController(ControllerContext context) {
    slowStart = new SlowStart(context.threads());
    client = context.client();
    clock = context.clock();
    sets = context.informers().of(StatefulSet.TYPE);
    pods = context.informers().of(Pod.TYPE);
    adoption = new Adoption<>(client, StatefulSet.TYPE, Pod.TYPE);
    revisions = new RevisionKeeper(client, StatefulSet.TYPE,
        context.informers().of(ControllerRevision.TYPE), Naming.STATEFUL_SET);
    actions = new StatefulSetActions(client, context.events(), new ClaimKeeper(
        client, context.events(), context.informers().of(PersistentVolumeClaim.TYPE)));
  }

  @Override
  public String name() {
    return "statefulset";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(StatefulSet.TYPE);
    sources.on(Pod.TYPE, this::setsOf);
    // A new pod may be waiting for the deletion of its predecessor's claim.
    sources.on(PersistentVolumeClaim.TYPE, (before, after) -> {
      if (after.isEmpty()) {
        before.stream().flatMap(this::setsWithClaim).forEach(sources::enqueue);
      }
    });
  }

  private Stream<ObjectKey> setsWithClaim(PersistentVolumeClaim claim) {
    return sets.inNamespace(claim.namespace()).stream()
        .filter(set -> PodIdentity.isClaimOf(set, claim.name()))
        .map(ObjectKey::of);
  }

  private Stream<ObjectKey> setsOf(Pod pod) {
    return OwnerReferences.controllerOrAdopters(pod, sets, set -> LabelSelector.of(set.spec().selector()));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    return sets.get(key).map(this::syncSet).orElse(Outcome.SETTLED);
  }

  private Outcome syncSet(StatefulSet set) {
    var history = revisions.sync(RevisionOwner.of(set));
    var observed = observe(set, history);
    var work = slowStart.run(SetPlan.actions(observed).stream()
        .<Runnable>map(action -> () -> actions.execute(set, action, history))
        .toList());
    revisions.trim(history, liveRevisions(observed), set.spec().revisionHistoryLimit().orElse(10));
    writeStatus(set, SetStatus.of(observed, history.collisions()));
    var failure = work.failure().filter(refusal -> !PodWriter.isTerminatingNamespace(refusal));
    return failure.<Outcome>map(Outcome.RetryWithBackoff::new)
        .or(() -> SetStatus.untilAvailable(observed).map(Outcome::checkAgainAfter))
        .orElse(Outcome.SETTLED);
  }

  private SetPlan.Observed observe(StatefulSet set, Revisions history) {
    var current = history.all().stream().map(ControllerRevision::name)
        .filter(set.status().currentRevision()::equals).findFirst();
    var newest = history.newest().name();
    return new SetPlan.Observed(set, podsOf(set), current.orElse(newest), newest, clock.instant());
  }

  /** Returns the set's pods by ordinal. Ignores pods with other names, whatever their labels are. */
  private Map<Integer, SetPod> podsOf(StatefulSet set) {
    var candidates = new ArrayList<>(pods.controlledBy(set.uid()));
    candidates.addAll(pods.orphansIn(set.namespace()));
    candidates.removeIf(pod -> SetPod.ordinal(set.name(), pod.name()).isEmpty());
    var byOrdinal = new HashMap<Integer, SetPod>();
    for (var pod : adoption.claim(set, LabelSelector.of(set.spec().selector()), candidates)) {
      SetPod.ordinal(set.name(), pod.name()).ifPresent(ordinal -> byOrdinal.put(ordinal, new SetPod(pod)));
    }
    return byOrdinal;
  }

  private static Set<String> liveRevisions(SetPlan.Observed observed) {
    var live = new HashSet<String>();
    live.add(observed.current());
    live.add(observed.update());
    observed.pods().values().forEach(pod -> live.add(pod.revision()));
    return live;
  }

  private void writeStatus(StatefulSet set, StatefulSetStatus status) {
    if (!status.sameAs(set.status())) {
      client.updateStatus(StatefulSet.TYPE, set.copy().setStatus(status));
    }
  }
}
