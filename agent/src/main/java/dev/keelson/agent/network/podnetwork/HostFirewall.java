package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.ChainStates;
import dev.keelson.agent.network.firewall.Family;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Lets the pod network through the machine's firewalls: iptables in both variants, and firewalld. Only the worker of
 * {@link PodNetwork} uses an instance, or the thread that removes the network.
 */
final class HostFirewall {
  private final List<FilterTable> tables;
  private final Firewalld firewalld;

  /** @param state the directory for what is valid until the next boot */
  HostFirewall(Tools tools, Path state) {
    var states = new ChainStates(tools);
    tables = Stream.of(Family.values()).flatMap(family ->
        Stream.of(false, true).map(legacy -> new FilterTable(tools, states, family, legacy))).toList();
    firewalld = new Firewalld(tools, states, state.resolve("firewalld-sources"));
  }

  /** Opens all firewalls, and returns the errors. A firewall that fails does not keep the others closed. */
  List<String> apply(FirewallOpenings openings) throws InterruptedException {
    var errors = new ArrayList<String>();
    for (var table : tables) {
      try {
        table.apply(openings);
      } catch (IOException failed) {
        errors.add(failed.getMessage());
      }
    }
    try {
      firewalld.apply(openings.podRanges());
    } catch (IOException failed) {
      errors.add(failed.getMessage());
    }
    return errors;
  }

  /** Whether no firewall has been started, reloaded or edited since {@link #apply}. */
  boolean isUnchanged() {
    return tables.stream().allMatch(FilterTable::isUnchanged) && firewalld.isUnchanged();
  }
}
