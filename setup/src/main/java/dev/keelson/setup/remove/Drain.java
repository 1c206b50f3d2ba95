package dev.keelson.setup.remove;

import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.liveness.HeartbeatSchedule;
import dev.keelson.orchestrator.object.NodeConditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.policy.v1.Eviction;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Cordons a node, evicts its pods, and waits until they have stopped. Only the command's thread uses it. */
final class Drain {
  static final String LEASE_NAMESPACE = "kube-node-lease";
  private static final Duration POLL = Duration.ofMillis(500);
  /** An agent renews its lease every ten seconds. The node controller takes much longer to notice that it is dead. */
  private static final Duration RENEWAL_TIMEOUT = Duration.ofSeconds(15);
  /** The default duration of a node's Lease. A longer one, as in a large cluster, is renewed less often. */
  private static final int DEFAULT_LEASE_SECONDS = HeartbeatSchedule.SMALL.leaseSeconds();

  private final ApiClient client;
  private final String node;
  private final InstantSource clock;
  private final Consumer<String> progress;
  /** Why the eviction of a pod was refused. */
  private final Map<ObjectKey, String> refused = new LinkedHashMap<>();
  private String lastRenewal = "";
  private Instant lastChange;

  Drain(ApiClient client, String node, InstantSource clock, Consumer<String> progress) {
    this.client = client;
    this.node = node;
    this.clock = clock;
    this.progress = progress;
    this.lastChange = clock.instant();
  }

  /**
   * Returns when the pods are gone, or when the node turns out to be dead: it cannot confirm that they have stopped.
   *
   * @param force whether to ignore disruption budgets, and to go on after the timeout
   * @param isMemberDown whether the member on that machine does not respond
   */
  void run(Duration timeout, boolean force, boolean isMemberDown) throws InterruptedException {
    var cordon = Node.empty();
    cordon.editSpec().setUnschedulable(true);
    client.patch(Node.TYPE, ObjectKey.of(node), Patch.merge(cordon));
    progress.accept("Cordoned node " + node);
    var end = clock.instant().plus(timeout);
    var _ = Wait.forever().every(POLL).until(() -> {
      var pods = evictablePods();
      if (pods.isEmpty()) {
        return true;
      }
      if (isDead(isMemberDown)) {
        progress.accept("Node " + node + " does not respond; not waiting for its pods to stop");
        return true;
      }
      pods.stream().filter(pod -> !pod.isDeleting()).forEach(pod -> evict(pod, force));
      boolean isTimedOut = !clock.instant().isBefore(end);
      if (isTimedOut && !force) {
        throw timeoutError(pods, timeout);
      }
      return isTimedOut;
    });
  }

  /** Excludes DaemonSet pods and static pods, which would come back at once. They are deleted with the node. */
  private List<Pod> evictablePods() {
    return podsOn(client, node).stream()
        .filter(pod -> !pod.metadata().annotations().containsKey("kubernetes.io/config.mirror")
            && pod.metadata().ownerReferences().stream().noneMatch(owner -> owner.kind().equals("DaemonSet"))).toList();
  }

  static List<Pod> podsOn(ApiClient client, String node) {
    return client.list(Pod.TYPE, Selection.ofFields("spec.nodeName=" + node));
  }

  static Duration renewalTimeout(int leaseSeconds) {
    return leaseSeconds > DEFAULT_LEASE_SECONDS ? Duration.ofSeconds(leaseSeconds).minus(RENEWAL_TIMEOUT)
        : RENEWAL_TIMEOUT;
  }

  /** Watches for Lease renewals. The Lease's age alone proves nothing, because it depends on two machines' clocks. */
  private boolean isDead(boolean isMemberDown) {
    var now = clock.instant();
    var lease = client.find(Lease.TYPE, new ObjectKey(LEASE_NAMESPACE, node)).orElse(Lease.ABSENT).spec();
    var renewal = lease.renewTimeText();
    var renewalTimeout = renewalTimeout(lease.leaseDurationSeconds().orElse(0));
    if (!renewal.equals(lastRenewal)) {
      lastRenewal = renewal;
      lastChange = now;
    }
    boolean unknown = client.find(Node.TYPE, ObjectKey.of(node)).filter(NodeConditions::isReporting).isEmpty();
    return unknown || now.isAfter(lastChange.plus(renewalTimeout))
        || (isMemberDown && !renewal.isEmpty() && now.isAfter(Instant.parse(renewal).plus(renewalTimeout)));
  }

  private void evict(Pod pod, boolean force) {
    var key = ObjectKey.of(pod);
    var eviction = Eviction.TYPE.create();
    eviction.editMetadata().setName(key.name()).setNamespace(key.namespace());
    // A StatefulSet may have created a pod of this name on another node meanwhile.
    eviction.editDeleteOptions().editPreconditions().setUid(pod.uid());
    try {
      client.post(Pod.TYPE, key, "eviction", eviction);
      refused.remove(key);
      progress.accept("Evicted pod " + key
          + (pod.metadata().ownerReferences().isEmpty() ? ", which no controller will replace" : ""));
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.NOT_FOUND || refusal.reason() == Reason.CONFLICT) {
        return;
      }
      var reason = refusal.text().replaceFirst("\\.$", "");
      if (force) {
        client.deleteIfExists(Pod.TYPE, key, Deletion.defaults().ifUid(pod.uid()));
        progress.accept("Deleted pod " + key + " because of --force: " + reason);
      } else if (refused.put(key, reason) == null) {
        progress.accept("Waiting to evict pod " + key + ": " + reason);
      }
    }
  }

  private UserError timeoutError(List<Pod> pods, Duration timeout) {
    var keys = pods.stream().map(ObjectKey::of).toList();
    var first = keys.stream().filter(refused::containsKey).findFirst().orElse(keys.getFirst());
    return new UserError("after " + timeout.toSeconds() + " s, node " + node + " still has pod " + first + " ("
        + refused.getOrDefault(first, "it is terminating") + ")"
        + (keys.size() > 1 ? " and " + (keys.size() - 1) + " more" : "") + "; run the command again with a longer"
        + " --timeout or with --force, or keep the node with \"kubectl uncordon " + node + "\"");
  }
}
