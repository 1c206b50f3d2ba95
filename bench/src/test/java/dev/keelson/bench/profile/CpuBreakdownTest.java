package dev.keelson.bench.profile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.bench.peer.ThreadReading;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CpuBreakdownTest {
  @Test
  void threads_of_one_role_are_one_line() {
    assertEquals("StateMachineUpdater", CpuBreakdown.role("8f2a@group-ABCDEF012345-StateMachineUpdater"));
    assertEquals("http", CpuBreakdown.role("http-3-1"));
    assertEquals("raft", CpuBreakdown.role("raft-7f3c2b-3-1"));
    assertEquals("rocksdb:low", CpuBreakdown.role("rocksdb:low"));
    assertEquals("C2 CompilerThre", CpuBreakdown.role("C2 CompilerThre"));
  }

  @Test
  void a_line_has_the_time_since_the_first_reading() {
    var before = List.of(new ThreadReading(1, "http-1-1", 5_000_000), new ThreadReading(2, "rocksdb:low", 0));
    var after = List.of(new ThreadReading(1, "http-1-1", 8_000_000), new ThreadReading(2, "rocksdb:low", 0),
        new ThreadReading(3, "http-1-2", 1_000_000));
    var table = CpuBreakdown.between(before, after, List.of()).threads(1_000);
    assertEquals(List.of(List.of("http", "100.0", "4.0")), table.rows());
  }

  @Test
  void the_innermost_call_that_is_known_names_the_stage() {
    var stack = List.of("java.util.HashMap", "dev.keelson.store.apply.PutApplier", "org.apache.ratis.server.Updater");
    assertEquals("store: applying commands, reading", Stages.of(stack));
    assertEquals(Stages.OTHER, Stages.of(List.of("java.lang.Thread")));
  }
}
