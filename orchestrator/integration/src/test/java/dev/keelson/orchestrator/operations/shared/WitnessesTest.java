package dev.keelson.orchestrator.operations.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class WitnessesTest {
  private final Witnesses witnesses = new Witnesses(new MemoryStore(true));

  private static List<LocalMember> members(Integer... ids) {
    return Stream.of(ids).map(id -> new LocalMember(id, "m" + id, List.of(), List.of(), false)).toList();
  }

  @Test
  void a_member_keeps_the_role_in_which_it_has_joined() {
    witnesses.register(3, () -> members(1, 2, 3));
    witnesses.requireRole(1, false);
    witnesses.requireRole(3, true);
    assertThrows(UserError.class, () -> witnesses.requireRole(1, true));
    assertThrows(UserError.class, () -> witnesses.requireRole(3, false));
  }

  @Test
  void another_witness_joins_only_after_the_first_was_removed() {
    witnesses.register(3, () -> members(1, 2, 3));
    witnesses.register(3, () -> members(1, 2, 3));
    var refused = assertThrows(UserError.class, () -> witnesses.register(4, () -> members(1, 2, 3, 4)));
    assertTrue(String.valueOf(refused.getMessage()).contains("keelson remove m3"));
    assertEquals(members(1, 2), witnesses.servers(members(1, 2, 3)));
    witnesses.register(4, () -> members(1, 2, 4));
    assertEquals(members(1, 2), witnesses.servers(members(1, 2, 4)));
  }
}
