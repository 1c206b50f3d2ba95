package dev.keelson.localcluster.plan;

import dev.keelson.localcluster.plan.Host.Firewall;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Machines and clusters for the tests of plans. */
final class Examples {
  static final Caller KEELSON = new Caller(false, "");
  static final Caller CHECKOUT = new Caller(true, "");
  static final ObservedState NOTHING = new ObservedState(Set.of(), Set.of(), false, Set.of());
  static final Set<String> FILES = Set.of("up.conf", "port-base", "network", "join", "pki");
  static final ObservedState STOPPED = new ObservedState(Set.of(), Set.of(), false, FILES);
  static final ObservedState COMPLETE = runs("node1", "node2", "node3", "forwarder");
  static final Host.Network NETWORK = new Host.Network(true, List.of("default via 192.168.1.1 dev eth0"), Map.of(),
      List.of("nameserver 192.168.1.1"));
  static final Host HOST = host(NETWORK);
  static final UpPlan.Secrets SECRETS =
      new UpPlan.Secrets("key", new JoinToken("abcdef", "0123456789abcdef", Optional.of("k".repeat(32))),
          EncryptionKeys.first(new SecureRandom()));

  private Examples() {}

  static Layout layout(Map<Setting, String> settings) {
    return new Layout(Path.of("/var/lib/keelson-local"), new Settings(settings));
  }

  static ObservedState runs(String... processes) {
    return new ObservedState(Set.of(processes), Set.of("hub", "node1", "node2", "node3"), true, FILES);
  }

  /** With what the package depends on, except the given programs. */
  static Host host(Host.Network network, String... missing) {
    var programs = new HashSet<>(Prerequisites.programs(layout(Map.of())));
    programs.removeAll(List.of("crun", "docker-registry"));
    programs.removeAll(List.of(missing));
    return new Host(true, true, programs, new Host.Product(Path.of("/usr/lib/keelson"),
        Path.of("/usr/lib/keelson/runtime"), List.of("java", "HubMain")), network, Firewall.UNKNOWN);
  }

  static <T extends Step> List<T> all(Class<T> kind, List<Step> steps) {
    return steps.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  static List<String> started(List<Step> steps) {
    return all(Step.Start.class, steps).stream().map(Step.Start::process).toList();
  }

  /** The programs that run, each with its input. */
  static String commands(List<Step> steps) {
    return all(Step.Run.class, steps).stream().map(run -> String.join(" ", run.command()) + "\n" + run.input())
        .collect(Collectors.joining());
  }

  static Step.Write written(String file, List<Step> steps) {
    return all(Step.Write.class, steps).stream().filter(write -> write.file().endsWith(file)).findFirst().orElseThrow();
  }
}
