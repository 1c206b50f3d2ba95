package dev.keelson.orchestrator.scheduler.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.scheduler.Given;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class MatchCountCacheTest {
  private final List<String> counts = new ArrayList<>();

  private int count(NodeInfo node, String kind) {
    return node.tallies().of(kind, node, each -> {
      counts.add(kind);
      return each.pods().size();
    });
  }

  @Test
  void a_node_is_counted_again_when_it_has_other_pods() {
    var one = Given.node("n", "").plus(Given.pod("a", "cpu: 1", "").on("n"));
    var two = one.plus(Given.pod("b", "cpu: 1", "").on("n"));

    assertEquals(List.of(1, 2, 1, 2), List.of(count(one, "x"), count(two, "x"), count(one, "x"), count(two, "x")));
    assertEquals(List.of("x", "x"), counts, "once each");
    assertEquals(1, count(two.minus(Given.pod("a", "cpu: 1", "").on("n")), "x"));
  }

  @Test
  void of_many_kinds_the_latest_are_remembered() {
    var node = Given.node("n", "");
    for (int i = 0; i < 40; i++) {
      count(node, "kind " + i);
    }
    counts.clear();
    count(node, "kind 39");
    count(node, "kind 24");
    count(node, "kind 23");
    assertEquals(List.of("kind 23"), counts);
  }
}
