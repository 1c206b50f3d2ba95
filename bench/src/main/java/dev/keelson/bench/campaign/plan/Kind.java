package dev.keelson.bench.campaign.plan;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** A fault, or an operation during which faults happen. */
public enum Kind {
  POWER(Scope.MACHINE, 1, "cuts the power, which discards unsynced data, and boots at the end"),
  SHUTDOWN(Scope.MACHINE, 1, "shuts down in order, switches off, and boots at the end"),
  HALT(Scope.MACHINE, 1, "shuts down in order, but the kernel responds until it reboots at the end"),
  PAUSE(Scope.MACHINE, 1, "freezes processes and network, as a hypervisor does"),
  HANG(Scope.MACHINE, 1, "freezes all processes, while the kernel responds"),
  DISK_FREEZE(Scope.MACHINE, 1, "blocks all writes to the disk"),
  DISK_FULL(Scope.MACHINE, 1, "fills the disk"),
  DISK_DAMAGE(Scope.MACHINE, 1, "corrupts the store, and lasts at least until the server votes again"),
  RUNTIME_FREEZE(Scope.MACHINE, 1, "stops containerd"),
  LINK(Scope.MACHINE, 1, "takes the network device down, which deletes its routes"),
  FIREWALL(Scope.MACHINE, 1, "flushes all nftables rules; has no duration"),
  ISOLATE(Scope.NETWORK, 1, "drops all frames from and to the machine"),
  FLAP(Scope.NETWORK, 1, "isolates for 4 s of every 12 s"),
  SPLIT(Scope.NETWORK, 1, "cuts the machine from the others, but not from outside clients"),
  DEAF(Scope.NETWORK, 1, "drops all frames to the machine"),
  MUTE(Scope.NETWORK, 1, "drops all frames from the machine"),
  PARTIAL(Scope.NETWORK, 2, "drops all frames between two machines"),
  ONE_WAY(Scope.NETWORK, 2, "drops all frames from the first machine to the second"),
  PODS_ISOLATE(Scope.NETWORK, 1, "like isolate, for pod traffic only"),
  PODS_PARTIAL(Scope.NETWORK, 2, "like partial, for pod traffic only"),
  PODS_ONE_WAY(Scope.NETWORK, 2, "like one-way, for pod traffic only"),
  LOSS(Scope.NETWORK, 1, "drops a fifth of the frames from and to the machine"),
  ROLLOUT(Scope.OPERATION, 0, "restarts both Deployments"),
  DRAIN(Scope.OPERATION, 1, "drains the node, and uncordons it after the episode"),
  UPGRADE(Scope.OPERATION, 0, "runs keelson upgrade; the other steps count from its first installation"),
  RESTART(Scope.OPERATION, 0, "restarts the servers one by one");

  /** A machine has one fault of the scope {@code MACHINE} at a time. All else can overlap. */
  public enum Scope { MACHINE, NETWORK, OPERATION }

  public final Scope scope;
  /** How many machines a step names. */
  public final int machines;
  public final String description;

  Kind(Scope scope, int machines, String description) {
    this.scope = scope;
    this.machines = machines;
    this.description = description;
  }

  public static Kind ofKeyword(String keyword) {
    return Arrays.stream(values()).filter(kind -> kind.keyword().equals(keyword)).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("unknown fault '" + keyword + "'; choose from "
            + Arrays.stream(values()).map(Kind::keyword).collect(Collectors.joining(", "))));
  }

  public String keyword() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public boolean hasDuration() {
    return scope != Scope.OPERATION && this != FIREWALL;
  }

  public boolean affectsOnlyPodTraffic() {
    return this == PODS_ISOLATE || this == PODS_PARTIAL || this == PODS_ONE_WAY;
  }

  /** Whether this kind needs a node, and so cannot apply to a witness. */
  public boolean needsNode() {
    return affectsOnlyPodTraffic() || this == RUNTIME_FREEZE || this == FIREWALL || this == DRAIN;
  }
}
