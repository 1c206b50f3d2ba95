package dev.keelson.orchestrator.operations.upgrade;

import static java.util.Objects.requireNonNull;

import dev.keelson.api.etcd.PeerRequests;
import dev.keelson.base.Causes;
import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.liveness.Machines;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.operations.status.MemberHealth;
import dev.keelson.orchestrator.operations.status.MemberRoutes;
import dev.keelson.orchestrator.operations.status.ServerView;
import dev.keelson.orchestrator.operations.status.VersionFindings;
import dev.keelson.orchestrator.operations.upgrade.Machine.Role;
import dev.keelson.orchestrator.operations.upgrade.Observation.Presence;
import dev.keelson.orchestrator.operations.upgrade.Step.State;
import dev.keelson.orchestrator.operations.volume.Agents;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.upgrade.MachineReport;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/**
 * Queries machines: members on their peer ports, and agents through the node proxy. Thread-safe; blocks.
 *
 * @param self the id of this server's member
 */
record MachinePoller(RestClient client, PeerRequests peers, String self, InstantSource clock) {
  /** The prefix of the upgrade endpoints on a member's peer port. */
  static final String PEER_PATH = "/keelson/upgrade/";
  /** The endpoint that makes a member read and follow its order before it reports. */
  static final String NOTIFY = "notify";

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);
  private static final int CONCURRENT_MAX = 32;

  List<MemberHealth> members() {
    return MemberHealth.of(new ServerView("", client.read(MemberRoutes.STATUS)), clock.instant());
  }

  List<ObjectKey> singleCopies() {
    return client.list(PersistentVolume.TYPE, Selection.ALL).stream().filter(ReplicatedStorage::lacksRedundancy)
        .map(PersistentVolumes::claim).toList();
  }

  /** Queries all machines, in upgrade order. This server, where the administrator works, is the last server. */
  List<Observation> queryAll(List<MemberHealth> members) {
    var ordered = members.stream().sorted(Comparator.comparing((MemberHealth each) -> Machine.of(each).role())
        .thenComparing(each -> each.member().id().equals(self))).toList();
    var servers = concurrently(ordered, each -> queryMember(Machine.of(each), each, false));
    var nodes = client.list(Node.TYPE, Selection.ALL).stream().filter(node -> release(node).isPresent()).toList();
    var agents = concurrently(nodes, node -> queryAgent(node, false, false));
    var all = new ArrayList<>(servers);
    for (int i = 0; i < nodes.size(); i++) {
      var node = nodes.get(i);
      var agent = agents.get(i);
      if (IntStream.range(0, servers.size())
          .noneMatch(j -> sharesMachine(node, agent, ordered.get(j), servers.get(j)))) {
        all.add(agent);
      }
    }
    return all;
  }

  private static boolean sharesMachine(Node node, Observation agent, MemberHealth health, Observation server) {
    if (agent.facts().isPresent() && server.facts().isPresent()) {
      return agent.facts().get().machine().equals(server.facts().get().machine());
    }
    return node.name().equalsIgnoreCase(health.member().name())
        || (Machines.isServer(node) && Machines.isHostOf(node, health.peerUrl()));
  }

  /** Queries the machines of these steps, and notifies them to follow their orders. */
  List<Observation> poll(List<Step> steps, Quorum quorum) {
    return concurrently(steps, step -> {
      var machine = step.machine();
      boolean installing = step.state() == State.INSTALLING;
      // A server that has missed its order must not get it later, when another one is down.
      boolean notify = step.state().isActive() && (!installing || quorum.obstacle(machine).isEmpty());
      var seen = machine.role() == Role.NODE
          ? client.find(Node.TYPE, ObjectKey.of(machine.name())).map(node -> queryAgent(node, notify, installing))
          : quorum.find(machine).map(each -> queryMember(machine, each, notify))
              .or(() -> Optional.of(Observation.off(machine, step.from(), "it may be joining again"))
                  .filter(_ -> quorum.hasLearner()));
      return seen.orElseGet(() -> Observation.withoutFacts(machine, Presence.REMOVED, step.from()));
    });
  }

  private Observation queryMember(Machine machine, MemberHealth health, boolean notify) {
    if (!health.member().responds()) {
      return Observation.off(machine, health.version(), health.state());
    }
    try {
      var body = peers.post(health.peerUrl(), PEER_PATH + (notify ? NOTIFY : "facts"), RESPONSE_TIMEOUT);
      // A member with an order is known to have the endpoint, and lacks it only while it starts.
      var seen = body.map(text -> Observation.of(machine, RecordJson.parse(text, MachineReport.class)))
          .orElseGet(() -> notify ? Observation.off(machine, health.version(), "starting")
              : Observation.withoutFacts(machine, Presence.EARLIER, health.version()));
      return health.isHealthy() ? seen : seen.unhealthy(health.state());
    } catch (IOException | IllegalArgumentException unreachable) {
      return Observation.off(machine, health.version(), Causes.describeConnectionError(unreachable));
    }
  }

  /**
   * @param installing whether the node is installing; it is then queried even if it is not Ready, because it may have a
   *     failure to report
   */
  private Observation queryAgent(Node node, boolean notify, boolean installing) {
    var machine = Machine.node(node.name());
    var version = release(node).orElse("unknown");
    if (version.equals(EarlierServers.LAST_RELEASE) || version.equals(VersionFindings.EARLIER)) {
      return Observation.withoutFacts(machine, Presence.EARLIER, version);
    }
    if (!Agents.isUp(node) && !installing) {
      return Observation.off(machine, version, "not Ready");
    }
    var path = "/api/v1/nodes/" + node.name() + "/proxy/upgrade";
    var query = Threads.submit("upgrade-survey", () ->
        Observation.of(machine,
            MachineReport.of(notify ? client.post(path, RecordJson.write(Map.of())) : client.read(path))));
    try {
      return query.get(RESPONSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException failed) {
      return failed.getCause() instanceof Refusal refusal && refusal.code() == 404 && !notify
          ? Observation.withoutFacts(machine, Presence.EARLIER, version)
          : Observation.off(machine, version, Causes.of(requireNonNull(failed.getCause())));
    } catch (TimeoutException timedOut) {
      return Observation.off(machine, version, "no response within " + RESPONSE_TIMEOUT.toSeconds() + " s");
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new Unreachable("interrupted", interrupted);
    } finally {
      query.cancel(true);
    }
  }

  /** Empty for hollow nodes and other kubelets. */
  private static Optional<String> release(Node node) {
    return VersionFindings.ofAgent(node.status().nodeInfo());
  }

  private static <T> List<Observation> concurrently(List<T> items, Function<T, Observation> query) {
    return items.stream().gather(Gatherers.mapConcurrent(CONCURRENT_MAX, query)).toList();
  }
}
