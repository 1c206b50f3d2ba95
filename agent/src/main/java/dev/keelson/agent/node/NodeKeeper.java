package dev.keelson.agent.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.join.RestoreNotice;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.NodeAddress;
import dev.keelson.orchestrator.types.core.v1.NodeStatus;
import dev.keelson.orchestrator.types.core.v1.NodeSystemInfo;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes one node's objects to the API. Used by one thread at a time, except for {@link #renewIfPresent}. */
final class NodeKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(NodeKeeper.class);

  /** Leases of nodes are here. */
  static final String LEASE_NAMESPACE = "kube-node-lease";

  /** After so long without renewal a node is held for dead (kubelet's nodeLeaseDurationSeconds). */
  static final int LEASE_SECONDS = 40;

  /** Without a change the status is reported that often (kubelet's nodeStatusReportFrequency). */
  static final Duration REPORT_PERIOD = Duration.ofMinutes(5);

  private final ApiClient client;
  private final LiveNode live;
  private final InstantSource clock;
  private final ConditionTimes times = new ConditionTimes();
  private final NodeEvents events;
  private final Registration registration;
  private final LeaseWriter writer;
  private Optional<Lease> lease = Optional.empty();
  private volatile boolean present;
  private volatile String uid = "";
  /** Of the Node when it was last read. */
  private String version = "";

  private boolean registered;
  private boolean deleted;
  private Instant renewed = Instant.EPOCH;
  private Instant reported = Instant.EPOCH;
  private Optional<NodeReading> newest = Optional.empty();

  NodeKeeper(ApiClient client, LiveNode live, Registration registration, LeaseWriter writer, InstantSource clock) {
    this.writer = writer;
    this.registration = registration;
    this.client = client;
    this.live = live;
    this.clock = clock;
    this.events = new NodeEvents(live);
  }

  /** Whether all of {@link #reportDue} has succeeded once. */
  boolean isRegistered() {
    return registered;
  }

  /** Whatever is due: registration, the lease, the status. */
  void reportDue() {
    if (uid.isEmpty()) {
      if (registration.isRemoved()) {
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
      renew();
      throw refused;
    }
    renew();
    renewed = clock.instant();
    registered = true;
  }

  /** A node of this name that is there already is ours: we were started again. */
  private void register() {
    var now = clock.instant();
    var nodeReading = NodeReading.of(live.vitals());
    times.note(nodeReading.conditions(), now);
    Node node;
    try {
      node = client.create(Node.TYPE, "", NodeReport.node(live, status(nodeReading, now)));
      reported = now;
      newest = Optional.of(nodeReading);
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

  /**
   * Writes the status if it has changed, differs from the API's, or was not written for long.
   *
   * @return whether the node still exists
   */
  private boolean report() {
    var now = clock.instant();
    var nodeReading = NodeReading.of(live.vitals());
    boolean due = newest.filter(nodeReading::equals).isEmpty() || !now.isBefore(reported.plus(REPORT_PERIOD));
    // Thousands of hollow nodes would double their requests, so they compare only if they may have been missed.
    if (!due && live.isHollow() && now.isBefore(renewed.plusSeconds(LEASE_SECONDS / 2))) {
      return true;
    }
    var node = find();
    node.map(Node::status).filter(stored -> due || differs(stored, nodeReading))
        .ifPresent(stored -> write(stored, nodeReading, now));
    node.filter(RestoreNotice::isUnclaimed).ifPresent(_ -> new RestoreNotice(client).claim(live.info().name()));
    return node.isPresent();
  }

  /** As with kubelet, a node that was deleted stays away until its agent is restarted. */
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
    times.recall(stored.conditions());
    var changed = times.note(nodeReading.conditions(), now);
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
    events.changed(changed);
    reported = now;
    newest = Optional.of(nodeReading);
  }

  private NodeStatus status(NodeReading nodeReading, Instant now) {
    return NodeReport.status(live, nodeReading.images(), times.written(nodeReading.conditions(), now));
  }

  /** Does not wait for a report of the status, which a webhook or a disk may hold up. */
  void renewIfPresent() {
    if (present) {
      renew();
    }
  }

  private synchronized void renew() {
    boolean cached = lease.isPresent();
    try {
      var next = lease.isPresent() ? lease.get() : client.get(
          Lease.TYPE, new ObjectKey(LEASE_NAMESPACE, live.info().name()));
      lease = Optional.of(writer.write(held(next), renewal -> client.update(Lease.TYPE, renewal)));
    } catch (Refusal refused) {
      lease = Optional.empty();
      if (refused.reason() == Reason.NOT_FOUND) {
        lease = Optional.of(writer.write(fresh(), first -> client.create(Lease.TYPE, LEASE_NAMESPACE, first)));
      } else if (refused.reason() != Reason.CONFLICT) {
        throw refused;
      } else if (cached) {
        renew(); // The answer to the last renewal was lost, or the store was restored.
      }
    }
  }

  private Lease fresh() {
    var name = live.info().name();
    var made = Lease.empty();
    made.editMetadata().setName(name).setNamespace(LEASE_NAMESPACE).editOwnerReferences()
        .add(OwnerReference.empty().setApiVersion("v1").setKind("Node").setName(name).setUid(uid));
    return held(made);
  }

  private Lease held(Lease next) {
    next.editSpec().setHolderIdentity(live.info().name()).setLeaseDurationSeconds(LEASE_SECONDS)
        .setRenewTime(clock.instant());
    return next;
  }
}
