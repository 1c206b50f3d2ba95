package dev.keelson.orchestrator.cel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Short expressions whose evaluation would take all memory or time. */
final class CostLimitTest {
  private static final CelEnvironment LANGUAGE = new CelEnvironment(Set.of());

  /** Includes garbage, so it limits the time as well. */
  private static final long ALLOCATED_BYTES_MAX = 1L << 30;

  static String[] expensive() {
    return new String[] {
        "size(lists.range(10000000000)) > 0 || true",
        "[lists.range(10000)].all(a, size(lists.range(10000).map(i, a).flatten()) > 0)",
        "size([[0]]" + ".map(a, dyn([a, a]))".repeat(40) + ".flatten(100)) > 0",
        "size([[0]]" + ".map(a, a + a)".repeat(40) + ") > 0",
        "[lists.range(10000)].all(a, a.all(i, v, a.all(j, w, v + w >= 0)))",
        "size(lists.range(300000).transformList(i, v, [i, v])) > 0",
        "size(lists.range(300000).transformMap(i, v, v + v)) > 0",
        "size(lists.range(300000).transformMapEntry(i, v, {i: v})) > 0"};
  }

  @ParameterizedTest
  @MethodSource("expensive")
  void the_cost_limit_stops_them(String text) {
    var expression = LANGUAGE.compile(text);
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    assertThrows(Budget.Spent.class, () -> expression.evaluate(Map.of(), new Budget(Budget.RULES)));

    long allocated = threads.getCurrentThreadAllocatedBytes() - before;
    assertTrue(allocated < ALLOCATED_BYTES_MAX, allocated + " bytes");
  }

  @Test
  void long_lists_within_the_limit_can_be_built_and_searched() {
    assertEquals(true, LANGUAGE.compile("lists.range(20000).map(i, i % 2).all(i, i in [0, 1])"
        + " && [[1] + [2]].all(a, [a + [3], a + [4], a] == [[1, 2, 3], [1, 2, 4], [1, 2]])")
        .evaluate(Map.of(), new Budget(Budget.RULES)));
  }
}
