package dev.keelson.agent.network.firewall;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CombinedRulesTest {
  private static final int OWNERS = 5;
  private static final int CHANGES = 2_000;

  private static RuleSet frame() {
    var frame = new RuleSetBuilder("t", Family.IPV4);
    frame.container("m", NftSet.map("ADDRESS : verdict"));
    frame.baseChain("in", "filter hook input priority 0", List.of("ip daddr vmap @m"));
    return frame.build();
  }

  /** Some of few things, so that owners meet. */
  private static RuleSet part(int owner, Random random) {
    var part = new RuleSetBuilder("t", Family.IPV4);
    for (int i = random.nextInt(4); i > 0; i--) {
      int shared = random.nextInt(3);
      part.container("s" + shared, NftSet.set("ADDRESS"));
      part.put("s" + shared, "10.0.0." + random.nextInt(3));
      part.put("m", "10.0.1." + random.nextInt(3),
          part.chain("shared-" + shared, () -> List.of("ip saddr @s" + shared + " accept")));
      int rules = random.nextInt(3);
      part.put("m", "10.0.2." + random.nextInt(3), part.chain("own-" + owner, () -> List.of("drop # " + rules)));
    }
    return part.build();
  }

  /** All parts one after the other, as if there were no others before. */
  private static RuleSet together(SortedMap<Integer, RuleSet> parts) {
    var all = new RuleSetBuilder(frame());
    for (var part : parts.values()) {
      part.containers().forEach(all::container);
      part.chains().forEach((name, rules) -> all.chain(name, () -> rules));
      part.elements().forEach((container, entries) -> entries.forEach((key, value) -> all.put(container, key, value)));
    }
    return all.build();
  }

  private static List<String> lines(String transaction) {
    return transaction.lines().sorted().toList();
  }

  @Test
  void a_change_of_some_parts_is_the_difference_of_all() {
    var random = new Random(7);
    var rules = new CombinedRules<Integer>(frame());
    var parts = new TreeMap<Integer, RuleSet>();
    for (int owner = 0; owner < OWNERS; owner++) {
      parts.put(owner, part(owner, random));
    }
    parts.forEach(rules::add);
    for (int i = 0; i < CHANGES; i++) {
      var before = new TreeMap<Integer, RuleSet>();
      var after = new TreeMap<Integer, RuleSet>();
      for (int j = random.nextInt(3); j >= 0; j--) {
        int owner = random.nextInt(OWNERS);
        before.put(owner, parts.getOrDefault(owner, new RuleSetBuilder("t", Family.IPV4).build()));
        after.put(owner, part(owner, random));
      }
      var present = together(parts);
      parts.putAll(after);
      var wanted = Transaction.between(present, together(parts));
      assertEquals(lines(wanted), lines(rules.replace(before, after)), "change " + i);
      assertEquals(together(parts).toString(), rules.whole().toString(), "change " + i);
    }
  }

  @Test
  void the_first_owner_has_a_key_and_the_next_one_gets_it_after_him() {
    var rules = new CombinedRules<String>(frame());
    var none = new RuleSetBuilder("t", Family.IPV4).build();
    var first = new RuleSetBuilder("t", Family.IPV4);
    first.put("m", "10.0.0.1", "accept");
    var second = new RuleSetBuilder("t", Family.IPV4);
    second.put("m", "10.0.0.1", "drop");
    rules.add("b", second.build());
    assertEquals("""
        delete element ip t m {
        10.0.0.1,
        }
        add element ip t m {
        10.0.0.1 : accept,
        }
        """, rules.replace(Map.of(), Map.of("a", first.build())));
    assertEquals("", rules.replace(Map.of(), Map.of("c", second.build())));
    assertEquals("""
        delete element ip t m {
        10.0.0.1,
        }
        add element ip t m {
        10.0.0.1 : drop,
        }
        """, rules.replace(Map.of("a", first.build()), Map.of("a", none)));
  }
}
