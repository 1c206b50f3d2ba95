package dev.keelson.setup.check;

import static java.util.Objects.requireNonNull;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.value.HumanDuration;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Checks that the servers can be reached on each port that the machine's role needs, and compares the clocks. The
 * command's thread owns the state; each connection attempt has its own thread.
 */
final class ServerChecks {
  private static final int DEFAULT_PEER_PORT = 2380;
  private static final int HTTPS_PORT = 443;
  /** Certificates are valid from five minutes before they are issued. */
  private static final Duration SKEW_MAX = Duration.ofMinutes(5);
  private static final Duration SKEW_ADVISED = Duration.ofSeconds(10);

  private final Probe probe;
  private final MachineProfile needs;
  private final Distribution distribution;
  /** The URLs whose port accepted a connection. */
  private List<String> reachable = List.of();

  ServerChecks(Probe probe, MachineProfile needs, Distribution distribution) {
    this.probe = probe;
    this.needs = needs;
    this.distribution = distribution;
  }

  List<Finding> reachability() {
    var peers = needs.peers();
    var urls = Stream.concat(peers.given().stream(), peers.members().stream()).distinct().toList();
    if (urls.isEmpty()) {
      return List.of(Check.SERVERS.skipped("no other server is known",
          "to test the connection to one: keelson check https://SERVER:6443"));
    }
    // Connect in parallel, because each blocked port takes seconds.
    var attempts = new LinkedHashMap<String, CompletableFuture<Probe.Reach>>();
    urls.forEach(url -> attempts.put(url, start(() -> probe.connect(host(url), port(url)))));
    reachable = urls.stream().filter(url -> requireNonNull(attempts.get(url)).join() == Probe.Reach.OPEN).toList();
    var findings = new ArrayList<Finding>();
    attempts.forEach((url, attempt) -> findings.add(checkApi(url, attempt.join())));
    if (needs.hasMember()) {
      reachable.stream().filter(url -> peers.members().isEmpty() || peers.members().contains(url))
          .map(ServerChecks::host)
          .filter(host -> !needs.address().equals(Optional.of(host.replaceAll("[\\[\\]]", "")))).distinct()
          .map(host -> start(() -> needs.isWitness() ? List.of(checkPeerPort(host))
              : List.of(checkPeerPort(host), checkAgentPort(host))))
          .toList().forEach(results -> findings.addAll(results.join()));
    }
    return findings;
  }

  private static <T> CompletableFuture<T> start(Supplier<T> check) {
    return CompletableFuture.supplyAsync(check, work -> Threads.start("port-check", work));
  }

  /** An unreachable server is an error only if none is reachable: one is enough to join and to keep running. */
  private Finding checkApi(String url, Probe.Reach reach) {
    boolean fatal = reachable.isEmpty() && !needs.peers().verified();
    var subject = host(url) + ":" + port(url) + " (Kubernetes API) ";
    return switch (reach) {
      case OPEN -> Check.SERVERS.ok(subject + "is reachable");
      case UNKNOWN_HOST -> Check.SERVERS.problem(fatal, "the name " + host(url) + " does not resolve",
          "correct the URL, or run: echo 'ADDRESS " + host(url) + "' >>/etc/hosts");
      case REFUSED -> Check.SERVERS.problem(fatal, subject + "refuses connections: check the address and port, and"
          + " that the server is running", "on " + host(url) + ": systemctl start keelson-server");
      case BLOCKED -> Check.SERVERS.problem(fatal, subject + "is unreachable: the machine is down, or a firewall"
          + " blocks the port", openPortCommand(host(url), port(url)));
    };
  }

  /** Servers need not use the same port, so a refusal is no proof of a fault. */
  private Finding checkPeerPort(String host) {
    int port = needs.peerPorts().stream().findFirst().orElse(DEFAULT_PEER_PORT);
    var reach = probe.connect(host, port);
    if (reach != Probe.Reach.OPEN && port != DEFAULT_PEER_PORT
        && probe.connect(host, DEFAULT_PEER_PORT) == Probe.Reach.OPEN) {
      return Check.SERVERS.ok(host + ":" + DEFAULT_PEER_PORT + " (replication of the store) is reachable");
    }
    // When a server is joined through a load balancer and the members are unknown, that address has no such port.
    boolean certain = !needs.peers().members().isEmpty() || !needs.peers().verified();
    return portFinding(host, port, "replication of the store", reach, certain && reach == Probe.Reach.BLOCKED);
  }

  private Finding checkAgentPort(String host) {
    return portFinding(host, needs.agentPort(), "logs and exec", probe.connect(host, needs.agentPort()), false);
  }

  private static Finding portFinding(String host, int port, String purpose, Probe.Reach reach, boolean fatal) {
    var subject = host + ":" + port + " (" + purpose + ") ";
    return reach == Probe.Reach.OPEN ? Check.SERVERS.ok(subject + "is reachable") : Check.SERVERS.problem(fatal,
        subject + (reach == Probe.Reach.REFUSED ? "refuses connections: a firewall rejects them, or that server uses"
            + " another port" : "is unreachable although the API answers, so a firewall blocks it"),
            openPortCommand(host, port));
  }

  private static String openPortCommand(String host, int port) {
    var ports = List.of(new Port("tcp", port));
    return "on " + host + ": " + Firewall.ufwCommand(ports) + "  # with firewalld: " + Firewall.firewalldCommand(ports);
  }

  /** Compares the clocks of the servers that {@link #reachability} has reached. */
  List<Finding> clocks() throws InterruptedException {
    var findings = new ArrayList<Finding>();
    for (var url : needs.peers().verified() ? List.<String>of() : reachable) {
      findings.add(probe.clockAhead(url).map(ahead -> skew(url, ahead)).orElse(Check.SERVERS.warning(
          url + " accepts connections, but does not answer like an API server",
          "correct the URL (default port: 6443), or on " + host(url) + ": keelson status")));
    }
    return findings;
  }

  private Finding skew(String url, Duration ahead) {
    return ahead.abs().compareTo(SKEW_ADVISED) <= 0 ? Check.CLOCK.ok("agrees with the clock of " + url)
        : Check.CLOCK.problem(ahead.abs().compareTo(SKEW_MAX) > 0, "this machine's clock is "
            + HumanDuration.of(ahead.abs()) + (ahead.isNegative() ? " behind" : " ahead of") + " the clock of " + url
            + "; new certificates are rejected if clocks differ by more than five minutes", ntpCommand());
  }

  List<Finding> synchronization() throws IOException {
    return List.of(probe.isClockSynchronized() ? Check.CLOCK.ok("synchronised") : Check.CLOCK.warning(
        "the clock is not synchronised; it must stay within five minutes of the other machines", ntpCommand()));
  }

  private String ntpCommand() {
    boolean hasClient =
        Stream.of("chronyd", "ntpd", "/lib/systemd/systemd-timesyncd").anyMatch(probe::hasProgram);
    return (hasClient ? "" : distribution.install("systemd-timesyncd") + " && ") + "timedatectl set-ntp true";
  }

  private static String host(String url) {
    return URI.create(url).getHost();
  }

  private static int port(String url) {
    int port = URI.create(url).getPort();
    return port < 0 ? HTTPS_PORT : port;
  }
}
