package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Removes the chains of {@link IptablesBackend} and of the CNI plugin for host ports, with the rules that use them. */
public final class IptablesRemoval {
  /** The lock file that iptables creates at its first use. */
  public static final Path LOCK = Path.of("/run/xtables.lock");
  private static final Pattern PROXY_CHAIN = Pattern.compile(
      "KUBE-(SERVICES|EXTERNAL-SERVICES|NODEPORTS|POSTROUTING|FIREWALL|FORWARD|MARK-MASQ|MARK-DROP)");
  private static final String HOST_PORTS = "CNI-HOSTPORT-DNAT";
  private static final List<String> HOST_PORT_CHAINS = List.of(HOST_PORTS, "CNI-HOSTPORT-MASQ", "CNI-HOSTPORT-SETMARK");
  private static final String OWN_POD = "name: \\\"keelson\\\" id: ";

  private IptablesRemoval() {}

  /** Removes the chains, except those in {@code before}, which are named like {@code ip nat KUBE-SERVICES}. */
  public static void remove(Tools tools, Collection<String> before) throws IOException, InterruptedException {
    if (Stream.of("/usr/sbin", "/sbin", "/usr/local/sbin", "/usr/bin")
        .noneMatch(directory -> Files.exists(Path.of(directory, "iptables-save")))) {
      return;
    }
    for (var family : List.of("ip", "ip6")) {
      var script = script(family, tools.run(family + "tables-save"), before);
      if (!script.isEmpty()) {
        tools.runWithInput(script, family + "tables-restore", "-w", "5", "--noflush");
      }
    }
  }

  /** Returns the input of {@code iptables-restore --noflush}, for the output of {@code iptables-save}. */
  static String script(String family, String saved, Collection<String> before) {
    var script = new StringBuilder();
    for (var table : saved.split("(?m)^(?=\\*)", -1)) {
      var lines = table.lines().toList();
      if (table.startsWith("*nat\n") || table.startsWith("*filter\n")) {
        var prefix = family + " " + lines.getFirst().substring(1) + " ";
        var chains = lines.stream().filter(line -> line.startsWith(":")).map(line -> word(line, 0).substring(1))
            .filter(chain -> !before.contains(prefix + chain)).toList();
        var rules = lines.stream().filter(line -> line.startsWith("-A ")).toList();
        script.append(removal(lines.getFirst(), ownChains(chains, rules), rules));
      }
    }
    return script.toString();
  }

  private static List<String> ownChains(List<String> chains, List<String> rules) {
    var podChains = new HashSet<String>();
    boolean shared = false;
    for (var rule : rules.stream().filter(each -> word(each, 1).equals(HOST_PORTS)).toList()) {
      if (rule.contains(OWN_POD)) {
        podChains.add(target(rule));
      } else {
        shared = true; // with Podman, for example
      }
    }
    if (!shared) {
      podChains.addAll(HOST_PORT_CHAINS);
      chains.stream().filter(chain -> chain.startsWith("CNI-DN-")).forEach(podChains::add);
    }
    return chains.stream().filter(chain -> podChains.contains(chain) || PROXY_CHAIN.matcher(chain).matches()
        || IptablesBackend.SERVICE_CHAIN.matcher(chain).matches()).toList();
  }

  private static String removal(String header, List<String> chains, List<String> rules) {
    if (chains.isEmpty()) {
      return "";
    }
    var own = Set.copyOf(chains);
    var text = new StringBuilder(header).append('\n');
    chains.forEach(chain -> text.append(':').append(chain).append(" - [0:0]\n")); // which empties it
    rules.stream().filter(rule -> !own.contains(word(rule, 1)) && own.contains(target(rule)))
        .forEach(rule -> text.append("-D").append(rule.substring("-A".length())).append('\n'));
    chains.forEach(chain -> text.append("-X ").append(chain).append('\n'));
    return text.append("COMMIT\n").toString();
  }

  private static String word(String line, int index) {
    return line.split(" ", -1)[index];
  }

  /** A jump to a chain has no options, so the chain is the last word. */
  private static String target(String rule) {
    return rule.substring(rule.lastIndexOf(' ') + 1);
  }
}
