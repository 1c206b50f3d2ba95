package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.ChainStates;
import dev.keelson.agent.network.firewall.ChainStates.Chain;
import dev.keelson.agent.network.firewall.Family;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps the agent's chains in one {@code filter} table of iptables, where Docker and ufw drop packets. They have to be
 * in that table, because a packet that one table accepts is still dropped by another. For the same reason network
 * policies still hold. A table that no program uses is not created. Not thread-safe; see {@link HostFirewall}.
 */
final class FilterTable {
  private static final String TABLE = "filter";
  private static final String OWN = "KEELSON-";
  private static final List<String> BUILT_IN = List.of("FORWARD", "INPUT");
  /** A rule that applies the firewall's default. The administrator's specific rules come before it, and keep effect. */
  private static final Pattern CATCH_ALL =
      Pattern.compile("-A \\S+ (-m comment --comment (\".*\"|\\S+) )?-j (DROP|REJECT|ufw6?-after-).*");

  private final Tools tools;
  private final ChainStates states;
  private final Family family;
  private final boolean legacy;
  private List<Optional<String>> seen = List.of();
  private Optional<Map<String, List<String>>> written = Optional.empty();

  FilterTable(Tools tools, ChainStates states, Family family, boolean legacy) {
    this.tools = tools;
    this.states = states;
    this.family = family;
    this.legacy = legacy;
  }

  /** Whether nothing has changed the table since the last {@link #apply} read it. */
  boolean isUnchanged() {
    return seen.equals(state());
  }

  private List<Optional<String>> state() {
    return legacy ? List.of(states.ofLegacy(family, TABLE))
        : BUILT_IN.stream().flatMap(name -> Stream.of(name, OWN + name)).map(this::state).toList();
  }

  private Optional<String> state(String chain) {
    return legacy ? states.ofLegacy(family, TABLE) : states.of(new Chain(family.ip(), TABLE, chain));
  }

  void apply(FirewallOpenings openings) throws ToolFailure, InterruptedException {
    var rules = openings.rules(family);
    boolean known = written.equals(Optional.of(rules));
    if (known && isUnchanged()) {
      return;
    }
    seen = state();
    written = Optional.empty();
    var chains = BUILT_IN.stream().filter(name -> state(rules.isEmpty() ? OWN + name : name).isPresent()).toList();
    if (!chains.isEmpty()) {
      var program = family.ip() + "tables-" + (legacy ? "legacy" : "nft");
      var listing = list(program, !rules.isEmpty());
      var lines = chains.stream()
          .flatMap(name -> changes(name, listing, rules.getOrDefault(name, List.of()), known).stream()).toList();
      if (!lines.isEmpty()) {
        tools.runWithInput("*filter\n" + String.join("\n", lines) + "\nCOMMIT\n", program + "-restore", "-w", "5",
            "--noflush");
        seen = List.of(); // another program may have written at the same time, so the result is checked once more
      }
    }
    written = Optional.of(rules);
  }

  /** Returns {@code iptables -S}. Unless {@code needed}, tolerates a legacy table whose program is not installed. */
  private List<String> list(String program, boolean needed) throws ToolFailure, InterruptedException {
    try {
      return tools.run(program, "-w", "5", "-S").lines().toList();
    } catch (ToolFailure failed) {
      boolean started = failed.getCause() == null;
      if (needed || started || !legacy) {
        throw failed;
      }
      return List.of();
    }
  }

  /**
   * Returns the lines for {@code iptables-restore --noflush}; none if all is in place.
   *
   * @param listing the output of {@code iptables -S}
   * @param known whether these rules were written last; iptables prints them in another form, so only their number is
   *     compared
   */
  static List<String> changes(String builtIn, List<String> listing, List<String> rules, boolean known) {
    var own = OWN + builtIn;
    var jump = builtIn + " -j " + own;
    var present = listing.stream().filter(line -> line.startsWith("-A " + builtIn + " ")).toList();
    var others = present.stream().filter(line -> !line.equals("-A " + jump)).toList();
    int position = (int) others.stream().takeWhile(line -> !CATCH_ALL.matcher(line).matches()).count();
    boolean inPlace = rules.isEmpty() ? !listing.contains("-N " + own)
        : known && present.indexOf("-A " + jump) == position
            && listing.stream().filter(line -> line.startsWith("-A " + own + " ")).count() == rules.size();
    if (inPlace) {
      return List.of();
    }
    var lines = new ArrayList<>(List.of(":" + own + " - [0:0]"));
    rules.forEach(rule -> lines.add("-A " + own + " " + rule));
    present.stream().filter(("-A " + jump)::equals).forEach(_ -> lines.add("-D " + jump));
    lines.add(rules.isEmpty() ? "-X " + own : "-I " + builtIn + " " + (position + 1) + " -j " + own);
    return lines;
  }
}
