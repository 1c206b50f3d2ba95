package dev.keelson.raft.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FitnessTest {
  @ParameterizedTest
  @CsvSource({"READY READY, 3, true", "READY WITNESS, 3, true", "WITNESS WITNESS, 3, false", "READY, 2, false",
      "READY DISK_SHORT, 3, false", "READY UNAVAILABLE, 3, false", "READY READY DISK_SHORT, 4, false",
      "READY READY READY DISK_SHORT, 5, true", "READY READY READY UNKNOWN, 5, false"})
  void the_others_suffice_if_a_majority_of_all_has_room(String others, int voters, boolean expected) {
    assertEquals(expected, Fitness.formMajority(Arrays.stream(others.split(" ")).map(Fitness::valueOf).toList(),
        voters));
  }

  @Test
  void leadership_moves_only_to_a_better_member() {
    var reluctant = Map.of(1L, Fitness.WITNESS, 2L, Fitness.DISK_SHORT, 3L, Fitness.UNAVAILABLE);
    assertEquals(Set.of(), Fitness.successors(reluctant, false));
    assertEquals(Set.of(2L), Fitness.successors(reluctant, true));
    assertEquals(Set.of(1L), Fitness.successors(Map.of(1L, Fitness.READY, 2L, Fitness.DISK_SHORT), true));
  }
}
