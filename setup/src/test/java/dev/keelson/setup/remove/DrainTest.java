package dev.keelson.setup.remove;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DrainTest {
  /** Agents renew a Lease of 40 s every 10 s, and one of 50 s every 27 s. Kubelets take a quarter of any. */
  @ParameterizedTest
  @CsvSource({"0, 15", "40, 15", "50, 35", "120, 105"})
  void a_node_is_not_taken_for_dead_between_two_heartbeats(int leaseSeconds, int silenceSeconds) {
    assertEquals(silenceSeconds, Drain.renewalTimeout(leaseSeconds).toSeconds());
  }
}
