package dev.keelson.serving.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class HeadroomTest {
  private static final Headroom LAUNCHER = new Headroom(10, 30, 15_000);

  @Test
  void a_small_heap_keeps_its_settings() {
    assertEquals(LAUNCHER, LAUNCHER.relaxedFor(320));
  }

  @Test
  void a_large_heap_gets_free_space_and_fewer_periodic_collections() {
    assertEquals(new Headroom(20, 40, 65_000), LAUNCHER.relaxedFor(420));
    assertEquals(new Headroom(50, 70, 515_000), LAUNCHER.relaxedFor(1_320));
  }

  @Test
  void an_operators_settings_stay_valid_and_what_is_off_stays_off() {
    assertEquals(new Headroom(69, 99, 0), new Headroom(40, 70, 0).relaxedFor(2_000));
    assertEquals(new Headroom(40, 100, 0), new Headroom(40, 100, 0).relaxedFor(2_000));
  }
}
