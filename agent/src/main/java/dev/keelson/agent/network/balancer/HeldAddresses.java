package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.NftSet;
import dev.keelson.agent.network.firewall.RuleSet;
import dev.keelson.agent.network.firewall.RuleSetBuilder;
import dev.keelson.agent.network.firewall.Tables;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  private boolean isPresentKnown;

  /** @param refused the addresses that the kernel did not accept */
  record Change(List<String> removed, List<String> added, Map<String, ToolFailure> refused) {}

  HeldAddresses(Tools tools) {
    this.device = new BalancerDevice(tools);
    this.tables = new Tables(tools);
  }

  /** @param standby the addresses that this node may have to take over */
  Change update(Set<String> wanted, Set<String> standby) throws IOException, InterruptedException {
    if (!isPresentKnown) {
      present = device.find();
    }
    isPresentKnown = false;
    var before = present.orElse(Set.of());
    var expected = Stream.concat(wanted.stream(), standby.stream()).distinct().sorted().toList();
    if (!expected.isEmpty()) {
      prepare(expected);
    }
    var refused = move(wanted, before);
    if (expected.isEmpty() && present.isPresent()) {
      removeDeviceAndFirewall();
    }
    var now = Set.copyOf(without(wanted, refused.keySet()));
    present = expected.isEmpty() ? Optional.empty() : Optional.of(now);
    isPresentKnown = true;
    return new Change(without(before, now), without(now, before), refused);
  }

  private void prepare(List<String> addresses) throws ToolFailure, InterruptedException {
    for (var family : Family.values()) {
      var own = addresses.stream().filter(address -> Family.of(address) == family).toList();
      if (family == Family.IPV4 || tables.has(family) || !own.isEmpty()) { // a node may have no such addresses at all
        tables.apply(firewall(family, own));
      }
    }
    if (present.isEmpty()) {
      device.create();
    }
  }

  /** Returns the addresses that the kernel has refused. */
  private Map<String, ToolFailure> move(Set<String> wanted, Set<String> before)
      throws IOException, InterruptedException {
    try {
      device.remove(without(before, wanted));
      device.add(without(wanted, before));
      return Map.of();
    } catch (ToolFailure _) { // an address is bad, or another program has changed the device
      return moveOneByOne(wanted);
    }
  }

  private Map<String, ToolFailure> moveOneByOne(Set<String> wanted) throws IOException, InterruptedException {
    var found = device.find();
    if (found.isEmpty()) {
      device.create();
    }
    var before = found.orElse(Set.of());
    device.remove(without(before, wanted));
    var refused = new HashMap<String, ToolFailure>();
    for (var address : without(wanted, before)) {
      try {
        device.add(List.of(address));
      } catch (ToolFailure failed) {
        refused.put(address, failed);
      }
    }
    return refused;
  }

  private static List<String> without(Set<String> addresses, Set<String> others) {
    return addresses.stream().filter(address -> !others.contains(address)).sorted().toList();
  }

  /** Leaves nothing behind when the load balancer is turned off. */
  private void removeDeviceAndFirewall() throws IOException, InterruptedException {
    device.delete();
    for (var family : Family.values()) {
      tables.remove(firewall(family, List.of()));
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

  /** Makes the next update read the device, which another program may have changed. */
  void recheck() {
    isPresentKnown = false;
  }

  void rewriteFirewall() throws ToolFailure, InterruptedException {
    tables.rewrite();
  }

  boolean isIntact() {
    return tables.isIntact();
  }
}
