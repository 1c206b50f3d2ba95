package dev.keelson.agent.eviction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.node.machine.Capacity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class ThresholdTest {
  @ParameterizedTest(name = "{0}: {1} of {2}")
  @CsvSource({
      "memory.available<100, 99, 1000, true",
      "memory.available<100, 100, 1000, false",
      "nodefs.available<10%, 99, 1000, true",
      "nodefs.available<10%, 100, 1000, false",
      "imagefs.inodesFree<7.5%, 74, 1000, true",
      "imagefs.inodesFree<7.5%, 75, 1000, false",
      "nodefs.inodesFree<5%, 0, 0, false"
  })
  void less_than_that_is_too_little(String text, long available, long capacity, boolean met) {
    assertEquals(met, Threshold.parse(text).getFirst().isMet(new Capacity(available, capacity)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory.available", "memory<100Mi", "memory.available<much", "nodefs.available<ten%",
      "nodefs.available<110%", "<1", "memory.available<-1Gi"})
  void what_is_none_is_named(String text) {
    var failure = assertThrows(IllegalArgumentException.class, () -> Threshold.parse(text));
    assertTrue(failure.toString().contains("\"" + text + "\""), failure.toString());
  }

  @Test
  void without_any_nobody_is_evicted() {
    assertTrue(Threshold.parse("").isEmpty());
    assertTrue(Threshold.parse("nodefs.available<100%").isEmpty());
  }
}
