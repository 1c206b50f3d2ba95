package dev.keelson.setup.check;

import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.setup.config.Program;
import dev.keelson.setup.machine.Systemd;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the ports on which the programs listen are free, or already theirs. */
record PortChecks(Path root, Probe probe, Systemd systemd, MachineProfile needs) {
  /** {@code flag} changes the port; it is empty if the program also runs without the port. */
  private record Listener(InetSocketAddress address, String flag) {}

  List<Finding> check() throws IOException, InterruptedException {
    var findings = new ArrayList<Finding>();
    for (var program : new TreeSet<>(needs.data().keySet())) {
      var listeners = listeners(program);
      var numbers = listeners.stream().map(listener -> String.valueOf(listener.address().getPort())).distinct()
          .collect(Collectors.joining(", "));
      if (isActive(program)) {
        findings.add(Check.PORTS.ok(numbers + " belong to the running " + program.unit()));
        continue;
      }
      var problems = new ArrayList<Finding>();
      for (var listener : listeners) {
        var owner = probe.portOwner(listener.address());
        if (owner.isPresent() && !isOwn(program, owner.get())) {
          problems.add(taken(program, listener, owner.get()));
        }
      }
      findings.addAll(problems.isEmpty()
          ? List.of(Check.PORTS.ok(numbers + " are available to the " + program.command())) : problems);
    }
    tunnel().ifPresent(findings::add);
    return findings;
  }

  private boolean isActive(Program program) throws InterruptedException {
    try {
      if (!systemd.isRunning()) {
        return false;
      }
      var state = systemd.state(program.unit());
      return state.isActive() || state.sub().equals("start");
    } catch (IOException _) {
      return false; // without D-Bus only root can query systemd; the owners of the ports then decide
    }
  }

  /** Whether the port's owner is the configured program, which the user has started without systemd. */
  private boolean isOwn(Program program, String owner) {
    return needs.configured().contains(program) && owner.startsWith("keelson " + program.command());
  }

  private Finding taken(Program program, Listener listener, String owner) throws IOException {
    int port = listener.address().getPort();
    var cause = "port " + port + " is in use by " + owner;
    if (!probe.isRoot() && !owner.contains("(pid ") && needs.configured().contains(program)) {
      return Check.PORTS.skipped("ports of the " + program.command() + " are in use, and only root can check whether"
          + " Keelson is using them", MachineChecks.AS_ROOT);
    }
    if (listener.flag().isEmpty()) {
      return Check.PORTS.warning(cause + ", so the agent cannot serve health checks there", stopCommand(owner, port));
    }
    boolean optional = program == Program.SERVER && needs.use() == MachineProfile.MachineRole.UNDECIDED;
    return Check.PORTS.problem(!optional, cause + (optional ? ", and a server needs it" : "")
        + ": stop that process, or choose another port with --" + listener.flag(), stopCommand(owner, port));
  }

  /** Suggests stopping the unit only for a service's main process; any other may have been started from a login. */
  private String stopCommand(String owner, int port) {
    var pid = owner.replaceFirst(".*\\(pid (\\d+)\\)", "$1");
    if (pid.equals(owner)) {
      return "stop the process that \"ss -ltnp sport = :" + port + "\" shows";
    }
    var process = root.resolve("proc").resolve(pid);
    return SystemText.lines(process.resolve("cgroup")).stream()
        .filter(line -> line.matches(".*:/system\\.slice/[^/]+\\.service")
            && SystemText.lines(process.resolve("status")).contains("PPid:\t1"))
        .findFirst().map(line -> "systemctl disable --now " + line.replaceFirst(".*/", "")).orElse("kill " + pid);
  }

  private List<Listener> listeners(Program program) {
    var listeners = new ArrayList<Listener>();
    if (program == Program.AGENT) {
      var loopback = InetAddress.getLoopbackAddress();
      listeners.add(new Listener(new InetSocketAddress(needs.agentPort()), "port=PORT"));
      int health = Integer.parseInt(needs.config().agent("healthz-port").orElse("10248"));
      if (health != 0) {
        listeners.add(new Listener(
            new InetSocketAddress(needs.config().agent("healthz-bind-address").orElse("127.0.0.1"), health), ""));
      }
      if (needs.clusterSetting("disable-kube-proxy").filter("true"::equals).isEmpty()) {
        listeners.add(new Listener(new InetSocketAddress(loopback, 10_249), ""));
        listeners.add(new Listener(new InetSocketAddress(10_256), ""));
      }
      return listeners;
    }
    var member = needs.config().member();
    if (!needs.isWitness()) {
      listeners.add(new Listener(new InetSocketAddress(needs.config().server("bind-address").orElse("0.0.0.0"),
          needs.apiPort()), "secure-port=PORT"));
    }
    var own = needs.address().map(address -> IpSyntax.isV6(address) ? "[" + address + "]" : address).orElse("ADDRESS");
    member.client().places().forEach(
        endpoint -> listeners.add(new Listener(endpoint.address(), "listen-client-urls=http://127.0.0.1:PORT")));
    member.member().peerPlaces().forEach(
        endpoint -> listeners.add(new Listener(endpoint.address(), "listen-peer-urls=https://" + own + ":PORT")));
    member.client().metricsPlaces().forEach(
        endpoint -> listeners.add(new Listener(endpoint.address(), "listen-metrics-urls")));
    return listeners;
  }

  /** Checks the tunnel's UDP port, unless an agent was set up before: its tunnel remains after it stops. */
  private Optional<Finding> tunnel() {
    return needs.tunnelPort().filter(port -> !needs.configured().contains(Program.AGENT)
        && Stream.of("proc/net/udp", "proc/net/udp6").flatMap(table -> SystemText.lines(root.resolve(table)).stream())
            .anyMatch(line -> line.matches("\\d+: \\p{XDigit}+:%04X .*".formatted(port))))
        .map(port -> Check.PORTS.warning("port " + port + "/udp is in use, so the tunnel to other nodes may not work",
            Files.exists(root.resolve("sys/class/net/flannel.1")) ? "ip link delete flannel.1"
                : "remove the tunnel or process that \"ip -d link\" or \"ss -lunp sport = :" + port + "\" shows"));
  }
}
