package dev.keelson.agent.network.firewall;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Removes a node's nftables tables, and the empty tables and chains that iptables has created for it. */
public final class TableRemoval {
  private static final Set<String> OWN_TABLES = Set.of("keelson-balancers", "keelson-network", "keelson-policies",
      "keelson-reserved", "keelson-self-test", "keelson-services");
  /** Newer versions of the CNI plugin for host ports write this table on machines without iptables. */
  private static final String HOST_PORTS = "cni_hostport";
  private static final Set<String> IPTABLES_TABLES = Set.of("ip nat", "ip filter", "ip6 nat", "ip6 filter");

  private TableRemoval() {}

  /** Returns the tables and chains that exist now, such as {@code ip nat} and {@code ip nat OUTPUT}. */
  public static List<String> present(Tools tools) throws IOException, InterruptedException {
    var names = new ArrayList<String>();
    for (var item : tools.readJson("nft", "-j", "list", "chains").path("nftables")) {
      var chain = item.path("chain");
      if (!chain.isMissingNode() && !OWN_TABLES.contains(chain.path("table").asText())) {
        names.add(chain.path("family").asText() + " " + chain.path("table").asText() + " "
            + chain.path("name").asText());
      }
    }
    names.addAll(tables(tools));
    return names;
  }

  private static List<String> tables(Tools tools) throws IOException, InterruptedException {
    return tools.readJson("nft", "-j", "list", "tables").findValues("table").stream()
        .map(table -> table.path("family").asText() + " " + table.path("name").asText()).toList();
  }

  /** Removes the tables, except what is in {@code before}, the result of {@link #present} before the node existed. */
  public static void remove(Tools tools, Collection<String> before) throws IOException, InterruptedException {
    var script = new StringBuilder();
    for (var table : tables(tools)) {
      var words = table.split(" ", 2);
      if (OWN_TABLES.contains(words[1]) || (words[1].equals(HOST_PORTS) && !before.contains(table))) {
        script.append("delete table ").append(table).append('\n');
      } else if (IPTABLES_TABLES.contains(table)) {
        var listing = tools.readJson("nft", "-j", "list", "table", words[0], words[1]);
        script.append(deleteUnusedScript(table, listing, before));
      }
    }
    if (!script.isEmpty()) {
      tools.runWithInput(script.toString(), "nft", "-f", "-");
    }
  }

  /** Returns commands that delete new built-in chains without effect, or the whole table if nothing else is left. */
  static String deleteUnusedScript(String table, JsonNode listing, Collection<String> before) {
    var used = listing.path("nftables").valueStream().map(item -> item.at("/rule/chain").asText()).toList();
    var script = new StringBuilder();
    boolean needed = before.contains(table);
    for (var item : listing.path("nftables")) {
      var name = item.at("/chain/name").asText();
      if (item.at("/chain/policy").asText().equals("accept") && !used.contains(name)
          && !before.contains(table + " " + name)) {
        script.append("delete chain ").append(table).append(' ').append(name).append('\n');
      } else {
        needed |= !item.has("metainfo") && !item.has("table");
      }
    }
    return needed ? script.toString() : "delete table " + table + "\n";
  }
}
