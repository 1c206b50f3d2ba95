package dev.keelson.setup.status;

import static java.util.stream.Collectors.toSet;

import dev.keelson.orchestrator.operations.status.ClusterMember;
import dev.keelson.orchestrator.operations.status.Health;
import dev.keelson.orchestrator.operations.status.MemberRoutes;
import dev.keelson.orchestrator.operations.status.Report;
import dev.keelson.orchestrator.operations.status.ServerView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds broken paths between members that the first server does not use. Followers exchange nothing, so such a fault
 * would otherwise show only when the leader is lost, and the quorum with it.
 */
final class PathCheck {
  /** A client outside the servers' network does not reach their own addresses, and should not wait long for them. */
  private static final Duration CONTACT_TIMEOUT = Duration.ofSeconds(2);

  private PathCheck() {}

  static void run(Report report, Servers servers, ServerView first) {
    var queries = first.members().stream().filter(member -> !member.id().equals(first.self()))
        .flatMap(member -> member.apiUrl().stream()).map(url -> query(servers, url)).toList();
    add(report, first, queries.stream().flatMap(query -> query.join().stream()).toList());
  }

  private static CompletableFuture<Optional<ServerView>> query(Servers servers, String url) {
    var client = servers.client(url);
    return servers.start(url, () -> client.read("/version"))
        .orTimeout(CONTACT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .thenCompose(_ -> servers.start(url, () -> Optional.of(new ServerView(url, client.read(MemberRoutes.STATUS)))))
        .exceptionally(_ -> Optional.empty());
  }

  /** A member that the first server cannot reach is already a problem. */
  static void add(Report report, ServerView first, List<ServerView> others) {
    var responding = first.members().stream().filter(ClusterMember::responds).map(ClusterMember::id).collect(toSet());
    for (var view : others) {
      var server = view.members().stream().filter(member -> member.id().equals(view.self())).findFirst()
          .map(ClusterMember::name).orElse(view.url());
      view.members().stream().filter(member -> !member.responds() && responding.contains(member.id()))
          .forEach(member -> report.problem(Health.DEGRADED, "Server " + server + " cannot reach member "
              + member.name() + " (" + member.address() + "), which runs; check the network and firewalls between"
              + " them."));
    }
  }
}
