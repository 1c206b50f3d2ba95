package dev.keelson.acceptance.machine;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Machines on one bridge, which this machine is on too. They have addresses of a range that is kept for measurements of
 * networks (RFC 2544), and nothing leads out of it.
 */
public final class Machines implements AutoCloseable {
  private static final int NETWORKS = 256;
  private static final int DISK_MEGABYTES = 800;
  private static final Optional<String> OBSTACLE = tryOut();

  private final Path home;
  private final LinuxNamespaces hub = LinuxNamespaces.open();
  private final List<Machine> machines = new ArrayList<>();

  private Machines(Path home) {
    this.home = home;
  }

  /** Skips the test where this process cannot create them. */
  public static void assumePossible() {
    OBSTACLE.ifPresent(obstacle -> abort("faults of disks, networks and clocks cannot be simulated: " + obstacle));
  }

  public static boolean arePossible() {
    return OBSTACLE.isEmpty();
  }

  /**
   * Root in a container may have none of root's rights, a small system not all of the tools, and a kernel not all of
   * its modules. So this does once what tests do.
   */
  private static Optional<String> tryOut() {
    if (!"root".equals(System.getProperty("user.name")) || !Files.exists(Path.of("/dev/loop-control"))) {
      return Optional.of("they need root and loop devices");
    }
    try {
      LinuxNamespaces.run(List.of("unshare", "--net", "--mount", "--propagation", "private", "sh", "-ec",
          "for tool in ip nft tc nsenter mkfs.ext4 fsfreeze faketime; do command -v $tool; done;"
              + " ip link add name bridge type bridge"));
      try (var machines = start(2)) {
        machines.cut(List.of(new Link(0, 1)));
        machines.lose(1);
        machines.narrow(1_000);
        machines.heal();
        machines.machine(0).disk().forgetWhatWasNotForced();
      }
      return Optional.empty();
    } catch (IllegalStateException | UncheckedIOException | AssertionError refused) {
      return Optional.of(refused.toString());
    }
  }

  public static Machines start(int count) {
    try {
      var machines = new Machines(Files.createTempDirectory("keelson-machines-"));
      try {
        machines.build(count);
        return machines;
      } catch (RuntimeException | Error failed) {
        machines.close();
        throw failed;
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("no machines", failed);
    }
  }

  private void build(int count) {
    var network = freeNetwork();
    hub.run("ip link add bridge type bridge && ip link set bridge up");
    var device = "keelson" + hub.pid();
    LinuxNamespaces.run(List.of("ip", "link", "add", device, "type", "veth", "peer", "name", "out", "netns",
        Long.toString(hub.pid())));
    hub.run("ip link set out master bridge up");
    LinuxNamespaces.run(List.of("ip", "addr", "add", network + ".1/24", "dev", device));
    LinuxNamespaces.run(List.of("ip", "link", "set", device, "up"));
    for (int i = 0; i < count; i++) {
      machines.add(machine(i, network + "." + (11 + i)));
    }
  }

  private Machine machine(int ordinal, String address) {
    var space = LinuxNamespaces.open();
    try {
      hub.run("ip link add p%1$d type veth peer name eth0 netns %2$d && ip link set p%1$d master bridge up"
          .formatted(ordinal, space.pid()));
      space.run("ip addr add %s/24 dev eth0 && ip link set eth0 up".formatted(address));
      var name = "m" + (ordinal + 1);
      return new Machine(space, address, Disk.make(space, home.resolve(name), DISK_MEGABYTES),
          Clock.make(space, home.resolve(name + ".clock")));
    } catch (RuntimeException | Error failed) {
      space.close();
      throw failed;
    }
  }

  private static String freeNetwork() {
    var random = RandomGenerator.getDefault();
    while (true) {
      var network = "198.18." + random.nextInt(NETWORKS);
      if (LinuxNamespaces.run(List.of("ip", "-4", "route", "show", network + ".0/24")).isBlank()) {
        return network;
      }
    }
  }

  public Machine machine(int ordinal) {
    return machines.get(ordinal);
  }

  public List<Machine> all() {
    return List.copyOf(machines);
  }

  /** Nothing passes these links any more. All others are open. */
  public void cut(Collection<Link> links) {
    for (int i = 0; i < machines.size(); i++) {
      int listener = i;
      filter(machines.get(i), "cut", links.stream().filter(link -> link.listener() == listener)
          .map(link -> "ip saddr %s drop".formatted(machines.get(link.speaker()).address()))
          .collect(Collectors.joining("\n")));
    }
  }

  /** So many of a hundred packets get lost between any two machines. */
  public void lose(int percent) {
    for (var machine : machines) {
      filter(machine, "loss", machines.stream().filter(other -> other != machine)
          .map(other -> "ip saddr %s numgen random mod 100 <= %d drop".formatted(other.address(), percent - 1))
          .collect(Collectors.joining("\n")));
    }
  }

  /** Machines send no more than that, so that everything waits in a queue, for half a second at most. */
  public void narrow(int kilobits) {
    machines.forEach(machine -> machine.space().run(
        "tc qdisc replace dev eth0 root tbf rate %dkbit burst 16kb latency 500ms".formatted(kilobits)));
  }

  /** The network is as it was made. */
  public void heal() {
    machines.forEach(machine -> machine.space().run("nft flush ruleset; tc qdisc delete dev eth0 root 2>&1 || true"));
  }

  private static void filter(Machine machine, String table, String rules) {
    machine.space().run("""
        nft -f - <<'END'
        add table ip %1$s
        delete table ip %1$s
        table ip %1$s {
          chain input {
            type filter hook input priority 0
            %2$s
          }
        }
        END""".formatted(table, rules));
  }

  /** Whatever runs on them has to have ended, and whoever speaks to them. */
  @Override
  public void close() {
    machines.forEach(machine -> machine.space().close());
    hub.close();
    try (var files = Files.walk(home)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException("cannot delete " + home, failed);
    }
  }
}
