package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.ChainStates;
import dev.keelson.agent.network.firewall.ChainStates.Chain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Keeps the pod ranges in firewalld's zone {@code trusted} while firewalld runs. Only its runtime configuration is
 * changed, so they are added again after each reload. Not thread-safe; see {@link HostFirewall}.
 */
final class Firewalld {
  private static final Chain INPUT = new Chain("inet", "firewalld", "filter_INPUT");
  /** firewalld writes the sources of all zones into one of these, depending on its version. */
  private static final List<Chain> WATCHED = List.of(INPUT,
      new Chain("inet", "firewalld", "filter_INPUT_ZONES"), new Chain("inet", "firewalld", "filter_INPUT_POLICIES"));

  private final Tools tools;
  private final ChainStates states;
  private final Path record;
  private List<Optional<String>> seen = List.of();
  private Optional<List<String>> written = Optional.empty();

  /** @param record the file that lists the ranges that the agent has added; the administrator's are never removed */
  Firewalld(Tools tools, ChainStates states, Path record) {
    this.tools = tools;
    this.states = states;
    this.record = record;
  }

  boolean isUnchanged() {
    return seen.equals(state());
  }

  private List<Optional<String>> state() {
    return WATCHED.stream().map(states::of).toList();
  }

  void apply(List<String> ranges) throws IOException, InterruptedException {
    if (written.equals(Optional.of(ranges)) && isUnchanged()) {
      return;
    }
    seen = state();
    written = Optional.empty();
    var added = new TreeSet<>(Files.exists(record) ? Files.readAllLines(record) : List.<String>of());
    if (states.of(INPUT).isPresent() && !(ranges.isEmpty() && added.isEmpty())) {
      var trusted = List.of(zone("--list-sources").strip().split("\\s+"));
      for (var range : ranges) {
        if (!trusted.contains(range)) {
          added.add(range);
          Files.createDirectories(record.toAbsolutePath().getParent());
          Files.write(record, added);
          zone("--add-source=" + range);
        }
      }
      for (var range : added) {
        if (!ranges.contains(range) && trusted.contains(range)) {
          zone("--remove-source=" + range);
        }
      }
    }
    if (ranges.isEmpty()) {
      Files.deleteIfExists(record);
    }
    written = Optional.of(ranges);
  }

  private String zone(String option) throws IOException, InterruptedException {
    return tools.run("firewall-cmd", "--zone=trusted", option);
  }
}
