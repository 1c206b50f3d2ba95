package dev.keelson.orchestrator.operations.upgrade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.object.ObjectKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class QuorumTest {
  @Test
  void no_machine_begins_its_step_while_a_replicated_claim_has_one_copy() {
    var machine = Machine.node("n");
    var quorum = new Quorum(List.of(), () -> List.of(new ObjectKey("shop", "data")));
    assertEquals(Optional.of("claim shop/data has only one current copy; see \"keelson volumes\""),
        quorum.obstacleToStart(machine));
    assertEquals(Optional.empty(), quorum.obstacle(machine));
  }
}
