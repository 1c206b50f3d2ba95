package dev.keelson.setup.check;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A base chain of the operator's own nftables firewall that drops by default. No rule in another table can undo that.
 *
 * @param id family, table and name, as the commands of nft take them
 * @param rules the rules of the chain and of the chains that it jumps to
 */
record NftablesChain(String id, String hook, List<String> rules) {
  private static final Pattern PORTS = Pattern.compile("(tcp|udp|th) dport (\\{[^}]*}|\\S+)");
  private static final Pattern JUMP = Pattern.compile("(?:jump|goto) ([\\w./-]+)");
  private static final Pattern BY_ORIGIN = Pattern.compile("saddr|iif(name)? (?!\"lo\"|!=)");

  /** @param withIptables whether the chains of iptables-nft are checked elsewhere */
  static List<NftablesChain> read(Probe probe, boolean withIptables) throws IOException, InterruptedException {
    // Not the whole ruleset: that of a node with many Services is large.
    var listing = probe.output("nft", "-j", "list", "chains")
        .orElseThrow(() -> new IOException("\"nft list chains\" fails"));
    var chains = new ArrayList<NftablesChain>();
    for (var entry : new ObjectMapper().readTree(listing).path("nftables")) {
      var chain = entry.path("chain");
      var table = chain.path("family").asText() + " " + chain.path("table").asText();
      var name = chain.path("name").asText();
      if (table.matches("(inet|ip) .*") && chain.path("hook").asText().matches("input|forward")
          && !table.matches(".* (firewalld|keelson.*)")
          && !(withIptables && (table + " " + name).matches("ip filter (INPUT|FORWARD)"))) {
        var rules = rules(probe, table, name, new HashSet<>());
        if (chain.path("policy").asText().equals("drop") || endsWithDrop(rules)) {
          chains.add(new NftablesChain(table + " " + name, chain.path("hook").asText(), rules));
        }
      }
    }
    return chains;
  }

  /** The chain's own rules come last. */
  private static List<String> rules(Probe probe, String table, String name, Set<String> seen)
      throws InterruptedException {
    var own = probe.output("nft", "-nn", "list chain " + table + " " + name).orElse("").lines().map(String::strip)
        .filter(line -> !line.matches("(table|chain|type) .*|}|")).toList();
    var rules = new ArrayList<String>();
    for (var jump : JUMP.matcher(String.join("\n", own)).results().toList()) {
      if (seen.add(jump.group(1))) {
        rules.addAll(rules(probe, table, jump.group(1), seen));
      }
    }
    rules.addAll(own);
    return rules;
  }

  private static boolean endsWithDrop(List<String> rules) {
    return !rules.isEmpty() && rules.getLast().matches("(counter packets \\d+ bytes \\d+ )?(drop|reject.*)");
  }

  private Stream<String> accepting() {
    return rules.stream().filter(rule -> rule.contains("accept"));
  }

  boolean acceptsPods(String range) {
    return accepting().anyMatch(rule -> rule.contains(range) || rule.contains("\"cni"));
  }

  /** Whether a rule accepts some addresses or interfaces, which may include those of pods. */
  boolean mayAcceptPods() {
    return accepting().anyMatch(rule -> (BY_ORIGIN.matcher(rule).find() || rule.matches("(counter .*)?accept"))
        && !rule.contains("icmp") && !rule.matches(".* dport (22|\\{ 22\\b).*"));
  }

  boolean accepts(Port port) {
    return accepting().flatMap(rule -> PORTS.matcher(rule).results())
        .anyMatch(match -> match.group(1).matches("th|" + port.protocol()) && port.isIn(match.group(2)));
  }

  String insert(String condition) {
    return "nft insert rule " + id + " " + condition + " accept";
  }
}
