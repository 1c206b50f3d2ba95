package dev.keelson.orchestrator.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays {@link ReplicationSimulation} from many seeds; {@code -Dseeds=N} sets their number. */
final class ReplicationSimulationTest {
  private static final int SEEDS = Integer.getInteger("seeds", 300);
  private static final int BURSTS = 6;

  @Test
  void no_acknowledged_write_is_lost_and_the_volume_always_recovers() {
    assertEquals(Optional.empty(), firstFailure(PlantedFault.NONE, SEEDS));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
  void a_planted_fault_is_found(PlantedFault fault) {
    var failure = firstFailure(fault, 3_000).orElse("none");
    assertTrue(failure.contains("lacks a write"), failure);
  }

  private static Optional<String> firstFailure(PlantedFault fault, int seeds) {
    for (int seed = 0; seed < seeds; seed++) {
      var simulation = new ReplicationSimulation(seed, fault);
      try {
        simulation.run(BURSTS);
      } catch (AssertionError violation) {
        return Optional.of("seed " + seed + ": " + violation.getMessage() + "\n" + simulation.recentLog());
      }
    }
    return Optional.empty();
  }
}
