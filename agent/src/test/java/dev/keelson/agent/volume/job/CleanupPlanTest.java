package dev.keelson.agent.volume.job;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.volume.data.Transfer;
import dev.keelson.orchestrator.volume.data.Transfer.Phase;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CleanupPlanTest {
  @ParameterizedTest
  @CsvSource({
      // The transfer t leads from node a to node b.
      "MOVE,    RELEASING, a, false, t,   HELD,     false, DELETE",
      "MOVE,    DONE,      b, true,  t,   HELD,     true,  SET_ASIDE",
      "RESTORE, DONE,      a, false, t,   HELD,     false, SET_ASIDE",
      "MOVE,    DONE,      a, false, old, HELD,     false, SET_ASIDE",
      "MOVE,    ABORTING,  a, true,  t,   HELD,     false, PUT_BACK",
      "MOVE,    FAILED,    a, true,  old, HELD,     false, PUT_BACK",
      "RESTORE, FAILED,    a, true,  t,   HELD,     true,  SET_ASIDE",
      "MOVE,    FAILED,    b, false, t,   INCOMING, false, DELETE",
      "MOVE,    FAILED,    b, false, old, INCOMING, false, SET_ASIDE",
      "MOVE,    DONE,      b, true,  t,   INCOMING, true,  SET_ASIDE",
      "MOVE,    DONE,      b, true,  old, PARTIAL,  true,  DELETE"})
  void data_is_deleted_only_if_another_copy_is_known_to_be_valid(String kind, Phase phase, String node,
      boolean isHere, String id, TransferCopy.Role role, boolean hasHome, CleanupPlan.Action expected) {
    var work = kind.equals("MOVE") ? new Transfer.Move() : new Transfer.Restore("v", List.of());
    var transfer = Transfer.begin("t", work, "a", "b", "").inPhase(phase);
    var plan = new CleanupPlan(Optional.of(transfer), node, isHere);
    assertEquals(expected, plan.actionFor(new TransferCopy("v", id, role), hasHome));
  }
}
