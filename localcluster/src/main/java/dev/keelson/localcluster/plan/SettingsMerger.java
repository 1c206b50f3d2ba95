package dev.keelson.localcluster.plan;

import dev.keelson.base.UserError;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Combines the flags of {@code up} with the settings that the cluster remembers. */
public final class SettingsMerger {
  /** Settings that cannot change later. Restarted pods would use the old pod network before the agents see the new. */
  private static final List<Setting> IMMUTABLE =
      List.of(Setting.NODES, Setting.NETWORK, Setting.PORT_BASE, Setting.POD_NETWORK);
  private static final List<Setting> FOR_CONTAINERS = Stream.concat(LaunchCommands.SERVER_FLAGS.stream(),
      Stream.of(Setting.PROXY_MODE, Setting.CLASSIC_NAMES, Setting.EGRESS, Setting.DNS)).toList();

  /** Names that {@code up} overwrites and {@code down --wipe} deletes, so they must not belong to anything else. */
  private static final Set<String> CLUSTER_FILES = Set.of("pki", "images", "join", "network", "node.sh", "node-bin");

  private static final Settings NEW_CLUSTER = new Settings(
      Map.of(Setting.FAILOVER, "fast", Setting.REBALANCE, "true", Setting.LIST_REMOVED_VERSIONS, "false"));

  private SettingsMerger() {}

  /**
   * Returns the settings to run with.
   *
   * @throws UserError if the flags contradict each other or the cluster's data
   */
  public static Settings apply(Optional<Settings> saved, Map<Setting, String> given, ObservedState running,
      Caller caller) {
    var foreign = running.files().stream().filter(CLUSTER_FILES::contains).sorted().findFirst();
    if (saved.isEmpty() && foreign.isPresent()) {
      throw new UserError("the directory does not contain a local cluster, and \"" + foreign.get()
          + "\" in it would be overwritten: choose an empty directory with --dir");
    }
    var before = saved.orElse(NEW_CLUSTER);
    var wanted = remembered(before, running, caller).with(given);
    wanted = wanted.with(implied(wanted, given, running));
    for (var setting : IMMUTABLE) {
      if (saved.isPresent() && wanted.differs(before, setting) && isImmutable(setting, running, caller)) {
        throw new UserError("the cluster was created with " + caller.setting(setting, before.get(setting))
            + ": use that, or delete the cluster with \"" + caller.command("down") + " --wipe\"");
      }
    }
    check(wanted, new Settings(given));
    return wanted;
  }

  /** Returns the saved settings. {@code ./dev up} keeps only those that are tied to the cluster's data or creation. */
  private static Settings remembered(Settings saved, ObservedState running, Caller caller) {
    var kept = new EnumMap<Setting, String>(Setting.class);
    IMMUTABLE.forEach(setting -> kept.put(setting, saved.get(setting)));
    Stream.of(Setting.FAILOVER, Setting.REBALANCE, Setting.LIST_REMOVED_VERSIONS)
        .forEach(setting -> kept.put(setting, saved.get(setting)));
    return caller.isCheckout() && !running.hasMembers() ? new Settings(kept) : saved;
  }

  private static Map<Setting, String> implied(Settings wanted, Map<Setting, String> given, ObservedState running) {
    var implied = new EnumMap<Setting, String>(Setting.class);
    if (!running.nodes().isEmpty()) {
      implied.put(Setting.CONTAINERS, "true"); // hollow nodes are added to the running real nodes
    } else if (given.containsKey(Setting.HOLLOW)) {
      implied.put(Setting.CONTAINERS, Boolean.toString(wanted.number(Setting.HOLLOW) == 0));
    } else if (!running.members().isEmpty()) {
      implied.put(Setting.CONTAINERS, "false");
    }
    if (!given.containsKey(Setting.CLASSIC_NAMES) && !wanted.get(Setting.PROXY_MODE).equals("iptables")) {
      implied.put(Setting.CLASSIC_NAMES, "false");
    }
    if (!given.containsKey(Setting.REBALANCE) && !wanted.get(Setting.FAILOVER).equals("fast")) {
      implied.put(Setting.REBALANCE, "false");
    }
    return implied;
  }

  /** Members find each other at the addresses in their data: those of their nodes, or else ports on loopback. */
  private static boolean isImmutable(Setting setting, ObservedState running, Caller caller) {
    return switch (setting) {
      case NETWORK -> running.files().contains("network");
      case PORT_BASE -> caller.isCheckout() || running.files().contains(Layout.member(0) + ".etcd");
      default -> true;
    };
  }

  private static void check(Settings wanted, Settings given) {
    for (var setting : FOR_CONTAINERS) {
      if (!wanted.is(Setting.CONTAINERS) && given.find(setting).isPresent()) {
        throw new UserError("--" + setting.key() + " needs nodes that run containers: leave it out, or use --hollow=0");
      }
    }
    if (wanted.is(Setting.CLASSIC_NAMES) && !wanted.get(Setting.PROXY_MODE).equals("iptables")) {
      throw new UserError("--classic-names applies only to iptables chains: add --proxy-mode=iptables");
    }
    if (wanted.is(Setting.REBALANCE) && !wanted.get(Setting.FAILOVER).equals("fast")) {
      throw new UserError("--rebalance is a part of fast failover: add --failover=fast");
    }
    if (given.find(Setting.DNS).isPresent() && !wanted.is(Setting.EGRESS)) {
      throw new UserError("--dns names servers outside the cluster, which pods cannot reach: add --egress");
    }
    if (given.get(Setting.OCI_RUNTIME).contains(",") && wanted.number(Setting.NODES) == 1) {
      throw new UserError("three OCI runtimes are given, but the cluster has one node: give one");
    }
  }

  /** The changed settings that programs read only when they start. */
  static List<Setting> needingRestart(Settings before, Settings wanted) {
    return Arrays.stream(Setting.values()).filter(each -> each != Setting.HOLLOW && each != Setting.KUBECONFIG)
        .filter(each -> wanted.differs(before, each)).toList();
  }
}
