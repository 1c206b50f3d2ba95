package dev.keelson.setup.check;

import dev.keelson.orchestrator.value.IpSyntax;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses the output of {@code iptables -S}, and simulates a new connection from another machine through INPUT. That
 * machine's address is not known, so a rule for some sources may accept the connection, but never drops it.
 */
final class IptablesRules {
  private static final Pattern WORD = Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"|\\S+");
  /** The kernel refuses loops; this only bounds the work. */
  private static final int DEPTH_MAX = 16;

  private final Map<String, String> policies = new HashMap<>();
  /** The rules of each chain. A rule is a map from option to value. */
  private final Map<String, List<Map<String, String>>> chains = new HashMap<>();
  private final Optional<String> address;

  /** {@code address} is this machine's. A rule that accepts its network is assumed to accept the other machines. */
  IptablesRules(String listing, Optional<String> address) {
    this.address = address;
    for (var line : listing.lines().toList()) {
      var words = WORD.matcher(line).results().map(word -> word.group()).toList();
      if (words.size() > 2 && words.getFirst().equals("-P")) {
        policies.put(words.get(1), words.get(2));
      } else if (words.size() > 2 && words.getFirst().equals("-A")) {
        chains.computeIfAbsent(words.get(1), _ -> new ArrayList<>()).add(options(words.subList(2, words.size())));
      }
    }
  }

  /** Parses the options of a rule, except those of its target. */
  private static Map<String, String> options(List<String> words) {
    var options = new HashMap<String, String>();
    for (int i = 0; i + 1 < words.size() && !options.containsKey("-j"); i++) {
      if (words.get(i).startsWith("-") || words.get(i).equals("!")) {
        options.put(words.get(i).equals("-g") ? "-j" : words.get(i), words.get(i + 1));
      }
    }
    return options;
  }

  boolean dropsForwarded() {
    return "DROP".equals(policies.get("FORWARD"));
  }

  boolean hasChain(String prefix) {
    return chains.keySet().stream().anyMatch(name -> name.startsWith(prefix));
  }

  boolean accepts(Port port) {
    return verdict("INPUT", port, 0).orElse(!"DROP".equals(policies.get("INPUT")));
  }

  private Optional<Boolean> verdict(String chain, Port port, int depth) {
    for (var rule : depth > DEPTH_MAX ? List.<Map<String, String>>of() : chains.getOrDefault(chain, List.of())) {
      if (!rule.entrySet().stream().allMatch(option -> matches(option.getKey(), option.getValue(), rule, port))) {
        continue;
      }
      var target = rule.getOrDefault("-j", "");
      if (target.equals("RETURN")) {
        break;
      }
      var verdict = target.matches("ACCEPT|DROP|REJECT") ? Optional.of(target.equals("ACCEPT"))
          : verdict(target, port, depth + 1);
      if (verdict.isPresent()) {
        return verdict;
      }
    }
    return Optional.empty();
  }

  /** A condition that is not known here, and any negation, does not match. */
  private boolean matches(String option, String value, Map<String, String> rule, Port port) {
    boolean accepting = !rule.getOrDefault("-j", "").matches("DROP|REJECT|RETURN");
    boolean forPort = rule.containsKey("--dport") || rule.containsKey("--dports");
    return switch (option) {
      case "-j", "-m", "--comment" -> true;
      case "-p" -> value.equals(port.protocol());
      case "--dport", "--dports" -> port.isIn(value);
      case "--ctstate", "--state" -> value.contains("NEW");
      case "--dst-type" -> value.equals("LOCAL");
      case "-d" -> isOwn(value);
      case "-s" -> accepting && (forPort || isOwn(value));
      case "-i" -> accepting && !value.matches("lo|cni.*|docker.*|virbr.*|br-.*");
      default -> false;
    };
  }

  private boolean isOwn(String network) {
    return address.filter(own -> IpSyntax.cidrErrors(network).isEmpty()
        && IpSyntax.contains(network, own + (IpSyntax.isV6(own) ? "/128" : "/32"))).isPresent();
  }
}
