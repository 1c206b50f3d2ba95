package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.join.LockOut;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.client.liveness.HeartbeatSchedule;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import dev.keelson.orchestrator.types.core.v1.NodeSystemInfo;
import dev.keelson.orchestrator.types.meta.v1.ManagedFieldsEntry;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.value.IpSyntax;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one node's Node and Lease to the API. One "heartbeats" worker at a time runs {@link #reportDue} and owns the
 * fields that are not volatile, except {@code lease}, which this object's lock guards.
 */
final class NodeKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(NodeKeeper.class);

  static final String LEASE_NAMESPACE = "kube-node-lease";

  /** A renewal that is later than this may have been missed by the node controller. */
  private static final Duration RENEWAL_SLACK = Duration.ofSeconds(10);

  private final ApiClient client;
  private final LiveNode live;
  private final InstantSource clock;
  private final ConditionTimes times = new ConditionTimes();
  private final NodeEvents events;
  private final Registration registration;
  private final DuplicateNodeCheck duplicateCheck;
  private final LeaseWriter writer;
  private Optional<Lease> lease = Optional.empty();
  private volatile HeartbeatSchedule pace = HeartbeatSchedule.SMALL;
  /** Whether an informer has seen a change of the Node since it was last read. */
  private volatile boolean changed;
  private volatile boolean present;
  private volatile String uid = "";
  /** The Node's resourceVersion when it was last read. */
  private String version = "";

  private boolean registered;
  private boolean deleted;
  /** Whether the Node is this machine's, but has the status of its predecessor until the next write. */
  private boolean isTakingOver;
  /** Whether the last comparison with the Node has succeeded, and the devices that it was made with. */
  private boolean compared;
  private Map<String, DeviceCount> devices = Map.of();
  private Instant lastRenewal = Instant.EPOCH;
  private Instant lastReport = Instant.EPOCH;
  private Optional<NodeReading> lastReading = Optional.empty();

  NodeKeeper(ApiClient client, LiveNode live, Registration registration, LeaseWriter writer, InstantSource clock) {
    this.writer = writer;
    this.registration = registration;
    this.client = client;
    this.live = live;
    this.clock = clock;
    this.events = new NodeEvents(live);
    this.duplicateCheck = new DuplicateNodeCheck(client, live, clock);
  }

  /** Whether all of {@link #reportDue} has succeeded once. */
  boolean isRegistered() {
    return registered;
  }

  /** Whether the keeper waits to see if another machine runs as this node. */
  boolean isWaiting() {
    return duplicateCheck.isUndecided();
  }

  /** Records that the Node has changed. Thread-safe. */
  void nodeChanged() {
    changed = true;
  }

  /** Registers the node, renews its lease and writes its status, as far as each is due. */
  void reportDue(HeartbeatSchedule current) {
    pace = current;
    try {
      registerAndReport();
    } catch (Refusal refused) {
      if (!LockOut.isRefusal(refused)) {
        throw refused;
      }
      present = false;
      registration.lockedOut();
    }
  }

  private void registerAndReport() {
    if (uid.isEmpty()) {
      if (registration.isRemoved() || (!live.isHollow()
          && client.find(Node.TYPE, ObjectKey.of(live.info().name())).filter(this::isHeldByOther).isPresent())) {
        return;
      }
      register();
      present = true;
    }
    try {
      present = report();
      if (!present) {
        return;
      }
    } catch (Refusal refused) {
      // A webhook that is down refuses the status, never the lease, and the lease keeps the node ready.
      if (present || isTakingOver) {
        renew(false);
      }
      throw refused;
    }
    renew(registered && pace.isLarge());
    lastRenewal = clock.instant();
    registered = true;
  }

  /** Whether another machine runs as this node, or may do so. This agent then writes nothing. */
  private boolean isHeldByOther(Node node) {
    if (!duplicateCheck.isForeign(node) || isTakingOver
        || (uid.isEmpty() && duplicateCheck.isRebooted(node, registration))) {
      duplicateCheck.cancel();
      return false;
    }
    present = false;
    var verdict = duplicateCheck.check(node, pace);
    if (verdict == DuplicateNodeCheck.Verdict.ALIVE) {
      registration.duplicated(node.name(), NodeIps.internal(node).stream().map(IpSyntax::text).findFirst().orElse(""));
    }
    isTakingOver = verdict == DuplicateNodeCheck.Verdict.NONE;
    return !isTakingOver;
  }

  /** Creates the Node, or takes over an existing one, as after a restart of the agent. */
  private void register() {
    var now = clock.instant();
    var nodeReading = NodeReading.of(live.vitals());
    times.update(nodeReading.conditions(), now);
    Node node;
    try {
      node = client.create(Node.TYPE, "", NodeReport.node(live, status(nodeReading, now)));
      lastReport = now;
      lastReading = Optional.of(nodeReading);
      events.starting();
      events.changed(nodeReading.conditions());
    } catch (Refusal refused) {
      if (refused.reason() != Reason.ALREADY_EXISTS) {
        throw refused;
      }
      node = takeOver(nodeReading.conditions());
    }
    uid = node.uid();
    version = node.metadata().resourceVersion();
    registration.registered(uid);
  }

  private Node takeOver(List<Condition> conditions) {
    var body = Node.empty();
    body.editMetadata().setLabels(NodeReport.labels(live.info()));
    NodeReport.announceFailover(live, body);
    var node = client.patch(Node.TYPE, ObjectKey.of(live.info().name()), Patch.strategic(body));
    isTakingOver = true;
    addProviderId(node.spec().providerID());
    events.starting();
    var present = node.spec().taints().stream().map(InitialTaint::of).toList();
    live.info().taints().stream().filter(taint -> !present.contains(taint)).forEach(taint -> LOG.info(
        "--register-with-taints applies only to a new node; to add the taint, run: kubectl taint node {} {}",
        live.info().name(), taint));
    var boot = node.status().nodeInfo().bootID();
    if (!boot.isEmpty() && !boot.equals(live.ids().boot())) {
      events.rebooted();
    }
    // At each start, kubelet records that it has enough resources. What has changed is recorded with the status.
    events.changed(conditions.stream().filter(condition ->
        !condition.type().equals(Condition.READY) && condition.isIn(node.status().conditions())).toList());
    return node;
  }

  /** The API lets a Node get a provider ID, but not change it. */
  private void addProviderId(String stored) {
    var wanted = live.info().providerId();
    if (wanted.isEmpty() || wanted.equals(stored)) {
      return;
    }
    if (stored.isEmpty()) {
      var body = Node.empty();
      body.editSpec().setProviderID(wanted);
      client.patch(Node.TYPE, ObjectKey.of(live.info().name()), Patch.strategic(body));
    } else {
      LOG.warn("--provider-id cannot replace the ID {} of node {}; drain and delete the node, and restart its agent",
          stored, live.info().name());
    }
  }

  /** Writes the status if it has changed, differs from the API's, or is due. Returns whether the Node exists. */
  private boolean report() {
    var now = clock.instant();
    var nodeReading = NodeReading.of(live.vitals());
    boolean due = lastReading.filter(nodeReading::equals).isEmpty()
        || !now.isBefore(lastReport.plus(pace.statusPeriod()));
    if (!due && !mayDiffer(now)) {
      return true;
    }
    changed = false;
    compared = false;
    devices = Map.copyOf(live.devices().get());
    var node = find().filter(found -> !isHeldByOther(found));
    node.map(Node::status).filter(stored -> due || isTakingOver || differs(stored, nodeReading))
        .ifPresent(stored -> write(stored, nodeReading, now));
    node.filter(RestoreNotice::isUnclaimed).ifPresent(_ -> new RestoreNotice(client).claim(live.info().name()));
    compared = node.isPresent();
    return node.isPresent();
  }

  /** Whether to read the Node. Reading at each heartbeat doubles the requests, so large clusters need a reason. */
  private boolean mayDiffer(Instant now) {
    boolean late = !now.isBefore(lastRenewal.plus(pace.period()).plus(RENEWAL_SLACK));
    return late || (!live.isHollow()
        && (!pace.isLarge() || changed || !compared || !live.devices().get().equals(devices)));
  }

  /** As with kubelet, a node that was deleted is not registered again until its agent is restarted. */
  private Optional<Node> find() {
    var name = live.info().name();
    var node = client.find(Node.TYPE, ObjectKey.of(name));
    var found = node.map(Node::uid);
    if (!found.equals(Optional.of(uid)) && registration.isRemoved()) {
      node.ifPresent(_ -> registration.replaced());
      return Optional.empty();
    }
    if (node.isEmpty() && new RestoreNotice(client).isRestoredSince(version)) {
      LOG.info("The cluster was restored from a backup that lacks node {}; registering it again", name);
      register();
      return find();
    }
    if (node.isEmpty() && !deleted) {
      LOG.warn("Node {} was deleted from the cluster; restart its agent to register it again", name);
    }
    version = node.map(stored -> stored.metadata().resourceVersion()).orElse(version);
    deleted = node.isEmpty();
    if (found.isPresent() && !found.get().equals(uid)) {
      uid = found.get();
      registration.registered(uid);
    }
    return node;
  }

  /** Others write the status too: the node controller after missed heartbeats, users, a restore of the store. */
  private boolean differs(NodeStatus stored, NodeReading nodeReading) {
    return !nodeReading.conditions().stream().allMatch(condition -> condition.isIn(stored.conditions()))
        || !ReportedResources.areCurrent(live, stored);
  }

  private void write(NodeStatus stored, NodeReading nodeReading, Instant now) {
    times.restore(stored.conditions());
    var transitions = times.update(nodeReading.conditions(), now);
    var status = status(nodeReading, now);
    // Merged by their type, addresses of two IP families would become one.
    status.editAddresses().add(NodeAddress.of(JsonNodeFactory.instance.objectNode().put("$patch", "replace")));
    ReportedResources.patchAllocatable(live, stored, status);
    // Swap may have been turned off since an earlier agent reported it.
    if (!status.nodeInfo().hasSwap()) {
      status.editNodeInfo().setNull(NodeSystemInfo.SWAP_FIELD);
    }
    var body = Node.empty().setStatus(status);
    client.patch(Node.TYPE, ObjectKey.of(live.info().name()), Patch.strategic(body).status());
    isTakingOver = false;
    events.changed(transitions);
    lastReport = now;
    lastReading = Optional.of(nodeReading);
  }

  private NodeStatus status(NodeReading nodeReading, Instant now) {
    return NodeReport.status(live, nodeReading.images(), times.toApi(nodeReading.conditions(), now));
  }

  /** Renews the lease without waiting for a status report, which a webhook or a disk may hold up. Thread-safe. */
  void renewIfPresent() {
    if (present) {
      renew(false);
    }
  }

  private synchronized void renew(boolean inBatch) {
    boolean cached = lease.isPresent();
    try {
      var next = lease.isPresent() ? lease.get() : client.get(
          Lease.TYPE, new ObjectKey(LEASE_NAMESPACE, live.info().name()));
      lease = Optional.of(writer.write(withRenewal(next), renewal ->
          inBatch ? client.updateInBatch(Lease.TYPE, renewal) : client.update(Lease.TYPE, renewal)));
    } catch (Refusal refused) {
      lease = Optional.empty();
      if (refused.reason() == Reason.NOT_FOUND) {
        lease = Optional.of(writer.write(newLease(), first -> client.create(Lease.TYPE, LEASE_NAMESPACE, first)));
      } else if (refused.reason() != Reason.CONFLICT) {
        throw refused;
      } else if (cached) {
        renew(inBatch); // The response to the last renewal was lost, or the store was restored.
      }
    }
  }

  private Lease newLease() {
    var name = live.info().name();
    var created = Lease.empty();
    created.editMetadata().setName(name).setNamespace(LEASE_NAMESPACE).editOwnerReferences()
        .add(OwnerReference.empty().setApiVersion("v1").setKind("Node").setName(name).setUid(uid));
    return withRenewal(created);
  }

  private Lease withRenewal(Lease next) {
    next.editSpec().setHolderIdentity(live.info().name()).setLeaseDurationSeconds(pace.leaseSeconds())
        .setRenewTime(clock.instant());
    if (pace.isLarge() && next.metadata().hasManagedFields()) {
      // One empty entry makes the server stop tracking field managers, which take nearly half of a Lease's bytes.
      next.editMetadata().setManagedFields(List.of(ManagedFieldsEntry.empty()));
    }
    return next;
  }
}
