package dev.keelson.acceptance.agents;

import dev.keelson.acceptance.cluster.Await;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;

/** What the kernel has for the pods of three nodes, a line each: what a pod leaves behind is a line that is new. */
final class KernelState {
  /** A busy machine takes its time to clear away, and the agent gives a shim ten seconds before it helps. */
  private static final Duration CLEARING_MAX = Duration.ofMinutes(3);

  /**
   * Of a node: processes but those that look, mounts, namespaces, interfaces, control groups, addresses, rules. The
   * warnings of nft would come in the middle of some rule. The self-test's devices come and go with the agent.
   * lsns 2.38 would list no namespace at all if a process ends while it reads.
   */
  private static final String LIST = """
      ps -N -C sh,ps -o pid=,comm=
      cut -d" " -f5 /proc/1/mountinfo
      readlink /proc/[0-9]*/ns/*
      ls /sys/class/net | grep -v ^keelson-test
      find /sys/fs/cgroup -mindepth 2 -type d
      find /run/netns /var/lib/cni/networks -type f
      nft --stateless list ruleset 2>/dev/null""";

  private KernelState() {}

  static Set<String> of(ThreeNodes nodes) {
    return nodes.succeeds("for node in 1 2 3; do ./dev node $node sh -c '" + LIST + "' | sed \"s/^/node$node /\"; done")
        .lines().collect(Collectors.toCollection(LinkedHashSet::new));
  }

  static void untilNothingIsAddedTo(Set<String> before, ThreeNodes nodes) {
    Await.until("nothing is left behind", CLEARING_MAX, () -> String.join("\n", added(before, nodes)),
        () -> added(before, nodes).isEmpty());
  }

  private static Set<String> added(Set<String> before, ThreeNodes nodes) {
    var now = of(nodes);
    now.removeAll(before);
    return now;
  }
}
