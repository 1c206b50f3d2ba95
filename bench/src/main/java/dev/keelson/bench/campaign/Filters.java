package dev.keelson.bench.campaign;

import static dev.keelson.bench.campaign.record.RequestStream.OUTSIDE;

import dev.keelson.bench.campaign.Timeline.Fault;
import java.util.ArrayList;
import java.util.List;

/** The nftables rules with which the machines' bridge drops frames. The machines themselves see no rule. */
final class Filters {
  /** The bridge's port for ARP requests. The rules treat it as an outside client. */
  static final String OBSERVER = "observer";

  private static final List<String> ALL = List.of("");
  private static final List<String> LOSS = List.of("numgen random mod 5 0");
  /** Matches pod traffic, whether tunnelled or routed directly. */
  private static final List<String> PODS =
      List.of("udp dport { 8472, 8473 }", "ip saddr != 10.0.0.0/24", "ip daddr != 10.0.0.0/24");

  private final List<String> rules = new ArrayList<>();

  private Filters() {}

  /** Returns the nft commands that create a table of the family {@code bridge}. */
  static String table(String name, Fault fault) {
    var filters = new Filters();
    int own = fault.machine();
    var matches = fault.kind().affectsOnlyPodTraffic() ? PODS : ALL;
    for (int other = OUTSIDE; other <= Machines.ALL.size(); other++) {
      if (other != own && (fault.peer() == 0 || fault.peer() == other)) {
        switch (fault.kind()) {
          case ISOLATE, FLAP, PAUSE, PARTIAL, PODS_ISOLATE, PODS_PARTIAL -> filters.dropBoth(own, other, matches);
          case SPLIT -> filters.dropBoth(own, other, other == OUTSIDE ? List.of() : matches);
          case MUTE, ONE_WAY, PODS_ONE_WAY -> filters.drop(own, other, matches);
          case DEAF -> filters.drop(other, own, matches);
          case LOSS -> filters.dropBoth(own, other, LOSS);
          default -> throw new IllegalArgumentException(fault.name() + " is not a fault of the network");
        }
      }
    }
    var commands = new StringBuilder("add table bridge " + name + "\n");
    for (var hook : List.of("forward", "input", "output")) {
      commands.append("add chain bridge %s %s { type filter hook %2$s priority 0; }\n".formatted(name, hook));
    }
    filters.rules.forEach(rule -> commands.append("add rule bridge %s %s drop\n".formatted(name, rule)));
    return commands.toString();
  }

  private void dropBoth(int one, int other, List<String> matches) {
    drop(one, other, matches);
    drop(other, one, matches);
  }

  /** Outside clients are on the bridge device itself. */
  private void drop(int from, int to, List<String> matches) {
    for (var match : matches) {
      rules.add("forward iifname %s oifname %s %s".formatted(port(from), port(to), match));
      if (from == OUTSIDE) {
        rules.add("output oifname %s %s".formatted(port(to), match));
      } else if (to == OUTSIDE) {
        rules.add("input iifname %s %s".formatted(port(from), match));
      }
    }
  }

  private static String port(int machine) {
    return machine == OUTSIDE ? OBSERVER : "m" + machine;
  }
}
