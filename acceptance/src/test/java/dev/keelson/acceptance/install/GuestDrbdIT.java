package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** DRBD behaves as the simulation's model does, and as the protocol of replicated volumes assumes. */
@Tag("machines")
final class GuestDrbdIT {
  @Test
  void all_facts_hold() {
    Site.assumePossible();
    try (var site = Site.ofGuests("drbd", "drbd-utils", "wireguard-tools")) {
      assertEquals(10, site.runScript("drbd-facts.sh").lines().filter(line -> line.startsWith("holds: ")).count());
    }
  }
}
