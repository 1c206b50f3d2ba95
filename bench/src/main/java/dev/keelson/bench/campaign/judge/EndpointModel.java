package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.record.RequestStream.OUTSIDE;

import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.Records.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Models the endpoints that each node would know if the API delivered every change at once while a majority is
 * connected. A request that fails even in this ideal model is exempt.
 */
final class EndpointModel {
  /** @param offline whether the node has booted and not reached the API since, so that it knows only its own pods */
  private record View(Set<Replica> replicas, boolean offline) {}

  private final History history;
  private final Map<Long, Map<Integer, View>> byTime = new HashMap<>();

  /** @param lingering for how long a pod that has begun to stop remains an endpoint */
  EndpointModel(History history, long lingering) {
    this.history = history;
    var published = new HashMap<Replica, Long>(); // with the time at which it last ran
    var views = new HashMap<Integer, View>();
    long apiFrom = Long.MIN_VALUE;
    for (var moment : history.between(Long.MIN_VALUE, Long.MAX_VALUE)) {
      // A server without any free space exits when the majority needs it, and has to start again.
      if (moment.census().servers().stream().filter(server -> !moment.has(server, Kind.DISK_FULL)).count() < 2) {
        apiFrom = moment.time() + ObservedState.SERVER_START;
      }
      var online = moment.time() < apiFrom ? List.<Integer>of()
          : moment.nodes().stream().filter(moment::hasQuorum).toList();
      moment.census().replicas().stream().filter(replica -> online.contains(replica.machine()))
          .forEach(replica -> published.put(replica, moment.time()));
      published.entrySet()
          .removeIf(each -> online.contains(each.getKey().machine()) && each.getValue() + lingering < moment.time());
      online.forEach(node -> views.put(node, new View(Set.copyOf(published.keySet()), false)));
      moment.nodes().stream().filter(node -> moment.has(node, Kind.POWER))
          .forEach(node -> views.put(node, new View(Set.of(), true)));
      byTime.put(moment.time(), Map.copyOf(views));
    }
  }

  /**
   * Whether the client's node lacked an update of the endpoints at some point of this time.
   *
   * @param holders the nodes that an outside client may have used
   */
  boolean wereOutdated(int client, Set<Integer> holders, App app, long from, long to) {
    return history.between(from, to).stream().anyMatch(moment -> client != OUTSIDE ? hasStaleView(moment, client, app)
        : isEachOffline(moment) || holders.stream().anyMatch(node -> hasStaleView(moment, node, app)));
  }

  /** Whether all reachable nodes are offline, in which case none announces a load balancer address. */
  private boolean isEachOffline(ObservedState moment) {
    return moment.nodes().stream().filter(node -> moment.connects(OUTSIDE, node, false))
        .allMatch(node -> view(moment, node).offline);
  }

  /** Whether the node uses a pod that has stopped on a machine that responds, or knows none that it could reach. */
  private boolean hasStaleView(ObservedState moment, int node, App app) {
    var view = view(moment, node);
    var running = moment.census().replicas();
    if (view.offline) { // while the servers start, it may already get the addresses from before the boot
      return !moment.hosts(node, app) || moment.hasQuorum(node);
    }
    var used = view.replicas.stream()
        .filter(replica -> replica.app() == app && moment.connects(node, replica.machine(), true)).toList();
    return !running.containsAll(used) || (used.isEmpty()
        && running.stream().anyMatch(replica -> replica.app() == app && moment.reaches(node, replica)));
  }

  private View view(ObservedState moment, int node) {
    return byTime.getOrDefault(moment.time(), Map.of()).getOrDefault(node, new View(Set.of(), true));
  }
}
