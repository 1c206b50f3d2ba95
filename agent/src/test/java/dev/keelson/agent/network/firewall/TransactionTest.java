package dev.keelson.agent.network.firewall;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TransactionTest {
  private static RuleSet rules(Map<String, String> elements, String... chains) {
    var draft = new RuleSetBuilder("t", Family.IPV4);
    draft.container("m", NftSet.map("ADDRESS : verdict"));
    elements.forEach((key, value) -> draft.put("m", key, value));
    for (var chain : chains) {
      draft.chain(chain, () -> List.of("accept"));
    }
    return draft.build();
  }

  @Test
  void only_what_differs_is_written() {
    var before = rules(Map.of("10.0.0.1", "accept", "10.0.0.2", "accept"), "old");
    assertEquals("", Transaction.between(before, rules(Map.of("10.0.0.1", "accept", "10.0.0.2", "accept"), "old")));
    assertEquals("""
        delete element ip t m {
        10.0.0.2,
        }
        add element ip t m {
        10.0.0.2 : drop,
        }
        """, Transaction.between(before, rules(Map.of("10.0.0.1", "accept", "10.0.0.2", "drop"), "old")), "replaced");
    assertEquals("""
        add element ip t m {
        10.0.0.3 : drop,
        }
        """, Transaction.between(before, rules(
            Map.of("10.0.0.1", "accept", "10.0.0.2", "accept", "10.0.0.3", "drop"), "old")), "added");
    assertEquals("""
        delete element ip t m {
        10.0.0.2,
        }
        add element ip t m {
        10.0.0.3 : accept,
        }
        """, Transaction.between(before, rules(Map.of("10.0.0.1", "accept", "10.0.0.3", "accept"), "old")), "moved");
  }

  @Test
  void what_packets_added_outlives_the_table() throws Exception {
    var draft = new RuleSetBuilder("t", Family.IPV4);
    draft.container("clients/a", NftSet.dynamicSet("ADDRESS"));
    var listing = """
        {"nftables": [{"metainfo": {"version": "1.0.6"}},
          {"set": {"name": "clients/a", "elem": [{"elem": {"val": "10.0.0.1", "timeout": 60, "expires": 42}},
            {"elem": {"val": "10.0.0.2", "timeout": 60, "expires": 0}}]}},
          {"set": {"name": "clients/gone", "elem": [{"elem": {"val": "10.0.0.3", "timeout": 60, "expires": 9}}]}},
          {"set": {"name": "addresses", "elem": ["10.96.0.1"]}}]}""";
    var text = Transaction.replaceTable(draft.build(), DynamicElements.of(new ObjectMapper().readTree(listing)));
    assertEquals("""
        add element ip t clients/a {
        10.0.0.1 timeout 60s expires 42s,
        }
        """, text.substring(text.indexOf("add element")));
  }

  @Test
  void nothing_points_to_what_is_not_there() {
    assertEquals("""
        add chain ip t new
        flush chain ip t old
        delete element ip t m {
        10.0.0.1,
        }
        add rule ip t new accept
        add element ip t m {
        10.0.0.1 : goto new,
        }
        delete chain ip t old
        """, Transaction.between(rules(Map.of("10.0.0.1", "goto old"), "old"),
            rules(Map.of("10.0.0.1", "goto new"), "new")));
  }
}
