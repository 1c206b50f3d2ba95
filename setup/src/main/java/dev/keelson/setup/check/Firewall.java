package dev.keelson.setup.check;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Checks this machine's firewall. The agent itself lets pod traffic through iptables and firewalld, so for those only
 * the ports between machines are reported. They are warnings, because a single machine works without them.
 */
record Firewall(Path root, Probe probe, MachineProfile needs) {
  private List<Port> ports() {
    if (needs.isWitness()) {
      return needs.peerPorts().stream().map(port -> new Port("tcp", port)).toList();
    }
    var ports = new ArrayList<Port>();
    if (needs.mayBeServer()) {
      ports.add(new Port("tcp", needs.apiPort()));
      needs.peerPorts().forEach(port -> ports.add(new Port("tcp", port)));
    }
    ports.add(new Port("tcp", needs.agentPort()));
    needs.tunnelPort().ifPresent(port -> ports.add(new Port("udp", port)));
    return ports;
  }

  List<Finding> check() throws IOException, InterruptedException {
    boolean ufw = SystemText.lines(root.resolve("etc/ufw/ufw.conf")).contains("ENABLED=yes");
    if (!probe.isRoot()) {
      return List.of(withoutRoot(ufw));
    }
    var findings = new ArrayList<Finding>();
    checkFirewalld().ifPresent(findings::add);
    checkIptables(findings);
    if (probe.hasProgram("nft")) {
      try {
        NftablesChain.read(probe, probe.hasProgram("iptables")).forEach(chain -> checkNftables(chain, findings));
      } catch (IOException failed) {
        findings.add(Check.FIREWALL.skipped("cannot read the nftables rules: " + Causes.of(failed),
            "modprobe nf_tables; nft list chains"));
      }
    }
    return findings.isEmpty()
        ? List.of(Check.FIREWALL.ok("nothing on this machine blocks " + list(ports()))) : findings;
  }

  private Finding withoutRoot(boolean ufw) throws InterruptedException {
    var hidden = " is on, and only root can see whether it allows " + list(ports());
    if (ufw) {
      return Check.FIREWALL.skipped("ufw" + hidden, ufwCommand(ports()));
    }
    return probe.hasProgram("firewall-cmd") && probe.output("systemctl", "is-active", "firewalld").isPresent()
        ? Check.FIREWALL.skipped("firewalld" + hidden, firewalldCommand(ports()))
        : Check.FIREWALL.skipped("only root can read the firewall's rules", MachineChecks.AS_ROOT);
  }

  /** The command fails unless firewalld runs. */
  private Optional<Finding> checkFirewalld() throws InterruptedException {
    return probe.output("firewall-cmd", "--list-all").map(zone -> {
      var lines = zone.lines().map(String::strip).toList();
      var open = lines.stream().filter(line -> line.startsWith("ports:"))
          .flatMap(line -> Arrays.stream(line.split(" ", -1))).toList();
      var closed = closed(port -> lines.contains("target: ACCEPT")
          || open.stream().anyMatch(range -> range.endsWith("/" + port.protocol()) && port.isIn(range)));
      return closed.isEmpty() ? Check.FIREWALL.ok("firewalld allows " + list(ports()))
          : blocked("the default zone of firewalld", closed, firewalldCommand(closed));
    });
  }

  private void checkIptables(List<Finding> findings) throws InterruptedException {
    boolean v6 = needs.address().filter(IpSyntax::isV6).isPresent();
    var program = v6 ? "ip6tables" : "iptables";
    // Listing a legacy table would create it.
    if (!probe.hasProgram(program) || (probe.output(program, "--version").orElse("").contains("legacy")
        && !SystemText.lines(root.resolve("proc/net/" + (v6 ? "ip6" : "ip") + "_tables_names")).contains("filter"))) {
      return;
    }
    var listing = probe.output(program, "-w", "10", "-S");
    if (listing.isEmpty()) {
      findings.add(Check.FIREWALL.skipped("\"" + program + " -S\" fails", "to see why: " + program + " -S"));
      return;
    }
    var rules = new IptablesRules(listing.get(), needs.address());
    // "ufw disable" leaves its top chains, but empties them.
    boolean ufw = rules.hasChain("ufw-before-input") || rules.hasChain("ufw6-before-input");
    var closed = closed(rules::accepts);
    if (!closed.isEmpty()) {
      findings.add(ufw ? blocked("ufw", closed, ufwCommand(closed)) : blocked("the INPUT chain of " + program, closed,
          joinCommands(closed, port -> program + " -I INPUT -p " + port.protocol() + " --dport " + port.number()
              + " -j ACCEPT") + "  # and save the rules"));
    } else if (ufw) {
      findings.add(Check.FIREWALL.ok("ufw allows " + list(ports())));
    }
    if (rules.dropsForwarded() && needs.hasPodNetwork()) {
      findings.add(Check.FIREWALL.ok("the FORWARD policy of " + program + " is DROP"
          + (rules.hasChain("DOCKER") ? " (Docker)" : ufw ? " (ufw)" : "")
          + "; the agent adds rules that accept pod traffic"));
    }
  }

  private void checkNftables(NftablesChain chain, List<Finding> findings) {
    var subject = "the nftables chain \"" + chain.id() + "\"";
    var save = "  # and add the rules to nftables.conf";
    boolean forward = chain.hook().equals("forward");
    for (var range : needs.podRanges()) {
      boolean v6 = IpSyntax.isV6(range);
      if (needs.hasPodNetwork() && !chain.acceptsPods(range) && !(v6 && chain.id().startsWith("ip "))) {
        var family = v6 ? "ip6" : "ip";
        findings.add(Check.FIREWALL.problem(!chain.mayAcceptPods(), subject + " drops by default and has no rule for"
            + " the pod range " + range + (forward ? ", so pods cannot reach each other" : ", so pods have no DNS"),
            chain.insert(family + " saddr " + range)
                + (forward ? " && " + chain.insert(family + " daddr " + range) : "") + save));
      }
    }
    var closed = forward ? List.<Port>of() : closed(chain::accepts);
    if (!closed.isEmpty()) {
      findings.add(blocked(subject, closed,
          joinCommands(closed, port -> chain.insert(port.protocol() + " dport " + port.number())) + save));
    }
  }

  private List<Port> closed(Predicate<Port> isOpen) {
    return ports().stream().filter(isOpen.negate()).toList();
  }

  private static Finding blocked(String firewall, List<Port> closed, String fix) {
    return Check.FIREWALL.warning(firewall + " does not allow " + list(closed) + ", which other machines of the"
        + " cluster connect to", fix);
  }

  static String ufwCommand(List<Port> ports) {
    return joinCommands(ports, port -> "ufw allow " + port);
  }

  static String firewalldCommand(List<Port> ports) {
    return "firewall-cmd --permanent" + ports.stream().map(port -> " --add-port=" + port).collect(Collectors.joining())
        + " && firewall-cmd --reload";
  }

  private static String joinCommands(List<Port> ports, Function<Port, String> command) {
    return ports.stream().map(command).collect(Collectors.joining(" && "));
  }

  private static String list(List<Port> ports) {
    return ports.stream().map(Port::toString).collect(Collectors.joining(", "));
  }
}
