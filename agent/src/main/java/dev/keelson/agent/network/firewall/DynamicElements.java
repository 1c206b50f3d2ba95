package dev.keelson.agent.network.firewall;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the set elements that packets have added, which preserves session affinity when the rules are rewritten. */
final class DynamicElements {
  private DynamicElements() {}

  /** Converts the output of {@code nft -j list table} to the elements of each set, in nft's input syntax. */
  static Map<String, List<String>> of(JsonNode listing) {
    var remembered = new HashMap<String, List<String>>();
    for (var each : listing.path("nftables")) {
      var elements = each.path("set").path("elem").valueStream().map(element -> element.path("elem"))
          .filter(element -> element.path("expires").asLong() > 0)
          .map(element -> "%s timeout %ds expires %ds".formatted(element.path("val").asText(),
              element.path("timeout").asLong(), element.path("expires").asLong())).toList();
      if (!elements.isEmpty()) {
        remembered.put(each.path("set").path("name").asText(), elements);
      }
    }
    return remembered;
  }
}
