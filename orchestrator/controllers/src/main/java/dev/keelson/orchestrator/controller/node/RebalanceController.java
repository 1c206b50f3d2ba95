package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.node.RebalancePlan.Step;
import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.controller.pods.SurgePods;
import dev.keelson.orchestrator.controller.pods.Templates;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.pod.StopDelay;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.policy.v1.Eviction;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Executes the {@link RebalancePlan}. It has one key, because one pod of the whole cluster moves at a time. Runs on
 * ControlLoop workers.
 */
public final class RebalanceController implements Controller {
  public static final String NAME = "rebalance";

  static final ObjectKey CLUSTER = ObjectKey.of("cluster");
  private static final Duration IDLE_PERIOD = Duration.ofSeconds(15);
  private static final Outcome RECHECK_SOON = Outcome.checkAgainAfter(Duration.ofSeconds(2));
  private static final Duration REFUSAL_BACKOFF = Duration.ofMinutes(10);

  private final ControllerContext context;
  private final Lister<Node> nodes;
  private final Lister<Pod> pods;
  private final Lister<ReplicaSet> sets;
  private final Lister<Deployment> deployments;
  private final Lister<PodDisruptionBudget> budgets;
  private final StatelessPods stateless;
  private final Expectations expectations;
  /** When to retry each set, by UID, after a quota or webhook rejected a move. Meanwhile other sets proceed. */
  private final Map<String, Instant> postponedUntil = new ConcurrentHashMap<>();

  public RebalanceController(ControllerContext context) {
    this.context = context;
    this.nodes = context.informers().of(Node.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.sets = context.informers().of(ReplicaSet.TYPE);
    this.deployments = context.informers().of(Deployment.TYPE);
    this.budgets = context.informers().of(PodDisruptionBudget.TYPE);
    this.stateless = new StatelessPods(context);
    this.expectations = new Expectations(pods, context.clock());
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Pod.TYPE, (_, after) -> after.filter(pod -> !pod.annotation(SurgePods.REPLACES).isEmpty())
        .ifPresent(pod -> expectations.observeChild(CLUSTER, pod)));
    sources.every(IDLE_PERIOD, () -> Stream.of(CLUSTER));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    if (!expectations.areMet(CLUSTER)) {
      return RECHECK_SOON;
    }
    var now = context.clock().instant();
    postponedUntil.values().removeIf(now::isAfter);
    var all = sets.all().stream().filter(set -> set.spec().replicas().orElse(1) > 0).map(this::replicas).toList();
    var step = new RebalancePlan(nodes.all(), this::mayMove, this::hasRoom, now)
        .next(all, replicas -> !postponedUntil.containsKey(replicas.set().uid()));
    switch (step) {
      case Step.Idle _, Step.Wait _ -> { }
      case Step.Start start -> start(start, now);
      case Step.Evict evict -> evict(evict);
      case Step.Cancel cancel -> cancel(cancel);
    }
    return step instanceof Step.Idle ? Outcome.SETTLED : RECHECK_SOON;
  }

  private Replicas replicas(ReplicaSet set) {
    var deployment = OwnerReferences.controllerKey(set, Deployment.TYPE).flatMap(deployments::get);
    boolean hasRival = deployment.stream().flatMap(owner -> sets.controlledBy(owner.uid()).stream()).anyMatch(
        other -> !other.uid().equals(set.uid()) && other.spec().replicas().orElse(1) + other.status().replicas() > 0);
    return new Replicas(set, pods.controlledBy(set.uid()), deployment, hasRival);
  }

  /** Checks budgets before the move, as the surge pod would satisfy one that is meant to forbid all evictions. */
  private boolean mayMove(Pod pod) {
    return budgets.inNamespace(pod.namespace()).stream().noneMatch(budget -> budget.spec().hasSelector()
            && LabelSelector.of(budget.spec().selector()).matches(pod.metadata().labels())
            && budget.status().disruptionsAllowed() <= 0)
        && stateless.on(pod.spec().nodeName()).stream().anyMatch(each -> each.uid().equals(pod.uid()));
  }

  private boolean hasRoom(Node node, Pod pod) {
    var running = pods.onNode(node.name()).stream().filter(each -> !PodPhases.isTerminal(each)).toList();
    var own = PodAmounts.requests(pod.spec());
    var wanted = running.stream().map(each -> PodAmounts.requests(each.spec())).reduce(own, Amounts::plus);
    var allocatable = Amounts.of(node.status().allocatable());
    return running.size() < allocatable.get("pods").value()
        && wanted.only(own.positive().names()).excess(allocatable).positive().isEmpty();
  }

  private void start(Step.Start step, Instant now) {
    var set = step.replicas().set();
    var surge = Templates.pod(set.spec().template(), set);
    surge.editMetadata().editAnnotations().put(SurgePods.REPLACES, step.old().uid());
    try {
      recordAttempts(step.old(), step.attempts());
      var created = context.client().create(Pod.TYPE, set.namespace(), surge);
      expectations.expectCreation(CLUSTER, created);
      context.events().record(set, EventType.NORMAL, "Rebalancing", "Created pod %s to replace %s on node %s"
          .formatted(created.name(), step.old().name(), step.old().spec().nodeName()));
    } catch (Refusal refusal) {
      if (refusal.code() >= 500) {
        throw refusal;
      }
      postponedUntil.put(set.uid(), now.plus(REFUSAL_BACKOFF));
      reportKept(set, step.old(), refusal.text());
    }
  }

  private void evict(Step.Evict step) {
    var old = step.old();
    delayStop(old);
    var eviction = Eviction.TYPE.create();
    eviction.editMetadata().setName(old.name()).setNamespace(old.namespace());
    eviction.editDeleteOptions().editPreconditions().setUid(old.uid());
    context.client().post(Pod.TYPE, ObjectKey.of(old), "eviction", eviction);
    expectations.expectDeletion(CLUSTER, old);
    context.events().record(step.replicas().set(), EventType.NORMAL, "Rebalanced",
        "Evicted pod %s from node %s; %s is ready on node %s"
            .formatted(old.name(), old.spec().nodeName(), step.surge().name(), step.surge().spec().nodeName()));
  }

  private void cancel(Step.Cancel step) {
    try {
      step.attempts().ifPresent(attempts -> recordAttempts(step.old(), attempts));
      delayStop(step.surge());
    } finally {
      context.client().deleteIfExists(Pod.TYPE, ObjectKey.of(step.surge()), Deletion.defaults()
          .ifUid(step.surge().uid()));
      expectations.expectDeletion(CLUSTER, step.surge());
    }
    reportKept(step.replicas().set(), step.old(), step.reason());
  }

  private void recordAttempts(Pod old, String attempts) {
    annotate(old, RebalancePlan.ATTEMPTS, attempts);
  }

  private void delayStop(Pod pod) {
    if (Pods.isReady(pod) && !StopDelay.isRequested(pod)) {
      annotate(pod, StopDelay.ANNOTATION, "true");
    }
  }

  private void annotate(Pod pod, String key, String value) {
    var patch = Pod.empty();
    patch.editMetadata().setUid(pod.uid()).editAnnotations().put(key, value);
    expectations.expectUpdate(CLUSTER, context.client().patch(Pod.TYPE, ObjectKey.of(pod), Patch.merge(patch)));
  }

  private void reportKept(ReplicaSet set, Pod old, String reason) {
    context.events().record(set, EventType.NORMAL, "NotRebalanced",
        "Pod %s stays on node %s: %s".formatted(old.name(), old.spec().nodeName(), reason));
  }
}
