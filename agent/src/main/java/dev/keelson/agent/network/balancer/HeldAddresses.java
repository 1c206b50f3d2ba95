package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.NftSet;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.firewall.Tables;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps the load balancer IPs of this node on its device, behind a firewall. Clients wait while an address moves, and
 * a busy node needs a tenth of a second to start a program. So device and firewall are prepared for the addresses that
 * may come, and one program adds them all. Only the worker of {@link BalancerAddresses} uses an instance.
 */
final class HeldAddresses {
  private final BalancerDevice device;
  private final Tables tables;
  /** The device's addresses; empty if there is no device. */
  private Optional<Set<String>> present = Optional.empty();
  /** What the last update achieved; empty if the device must be read. */
  private Optional<Share> applied = Optional.empty();

  /** @param standby the addresses that this node may have to take over */
  private record Share(Set<String> wanted, Set<String> standby) {}

  /** @param refused the addresses that the kernel did not accept */
  record Change(List<String> removed, List<String> added, Map<String, ToolFailure> refused) {
    static final Change NONE = new Change(List.of(), List.of(), Map.of());
  }

  HeldAddresses(Tools tools) {
    this.device = new BalancerDevice(tools);
    this.tables = new Tables(tools);
  }

  /** Does nothing if the sets are those of the last call. So a refused address waits for a {@link #recheck}. */
  Change update(Set<String> wanted, Set<String> standby) throws IOException, InterruptedException {
    var share = new Share(Set.copyOf(wanted), Set.copyOf(standby));
    if (applied.isEmpty()) {
      present = device.find();
    } else if (applied.get().equals(share)) {
      return Change.NONE;
    }
    applied = Optional.empty();
    var before = present.orElse(Set.of());
    var expected = Stream.concat(wanted.stream(), standby.stream()).distinct().sorted().toList();
    Change change;
    if (expected.isEmpty()) {
      release();
      change = new Change(without(before, wanted), List.of(), Map.of());
    } else {
      applyFirewall(expected);
      change = hold(wanted);
    }
    applied = Optional.of(share);
    return change;
  }

  private void applyFirewall(List<String> addresses) throws ToolFailure, InterruptedException {
    for (var family : Family.values()) {
      var own = addresses.stream().filter(address -> Family.of(address) == family).toList();
      if (family == Family.IPV4 || tables.has(family) || !own.isEmpty()) { // a node may have no such addresses at all
        tables.apply(firewall(family, own));
      }
    }
  }

  private Change hold(Set<String> wanted) throws IOException, InterruptedException {
    var before = present.orElse(Set.of());
    var added = without(wanted, before);
    var refused = new HashMap<String, ToolFailure>();
    try {
      keepOnly(wanted);
      device.add(added);
    } catch (ToolFailure _) { // an address is bad, or another program has changed the device
      present = device.find();
      var kept = present.orElse(Set.of()).stream().filter(before::contains).collect(Collectors.toSet());
      keepOnly(wanted);
      added = without(wanted, kept);
      for (var address : added) {
        try {
          device.add(List.of(address));
        } catch (ToolFailure failed) {
          refused.put(address, failed);
        }
      }
    }
    present = Optional.of(Set.copyOf(without(wanted, refused.keySet())));
    return new Change(without(before, wanted), without(added, refused.keySet()), refused);
  }

  /** Makes sure that there is a device, without other addresses. */
  private void keepOnly(Set<String> wanted) throws IOException, InterruptedException {
    if (present.isEmpty()) {
      device.create();
    } else {
      device.remove(without(present.get(), wanted));
    }
  }

  private static List<String> without(Collection<String> addresses, Set<String> others) {
    return addresses.stream().filter(address -> !others.contains(address)).sorted().toList();
  }

  /** Leaves nothing behind when the load balancer is turned off. */
  private void release() throws IOException, InterruptedException {
    if (present.isPresent()) {
      device.remove(device.addresses()); // also removes their NDP proxies, which are on another interface
      device.delete();
      for (var family : Family.values()) {
        tables.remove(firewall(family, List.of()));
      }
      present = Optional.empty();
    }
  }

  /** Keeps the node's own programs that listen on all interfaces from being reached at these addresses. */
  private static RuleSet firewall(Family family, List<String> addresses) {
    var draft = new RuleSetBuilder("keelson-balancers", family);
    draft.container("addresses", NftSet.set("ADDRESS"));
    addresses.forEach(address -> draft.put("addresses", address));
    draft.baseChain("input", "filter hook input priority 0", List.of(family.ip() + " daddr @addresses meta l4proto != "
        + (family == Family.IPV4 ? "icmp" : "ipv6-icmp") + " ct status ! dnat " + draft.rejectVerdict()));
    return draft.build();
  }

  /** Returns the addresses that the last update left on the device. */
  List<String> addresses() {
    return present.orElse(Set.of()).stream().sorted().toList();
  }

  /** Makes the next update read the device, which another program may have changed. */
  void recheck() {
    applied = Optional.empty();
  }

  void rewriteFirewall() throws ToolFailure, InterruptedException {
    tables.rewrite();
  }

  boolean isIntact() {
    return tables.isIntact();
  }
}
