package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.PlantedFault;
import dev.keelson.raft.ratis.internal.ApplyLoop;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The decisions of the direct path keep Raft's invariants in a {@link Simulation}, and wrong ones do not. */
final class DirectPathSimulationTest {
  @Seeds(30)
  void every_step_keeps_the_invariants(long seed) {
    assertTrue(Simulation.run(seed).stream().anyMatch(event -> event.contains("commits directly")));
  }

  @Test
  void a_seed_replays_exactly() {
    List<String> first = Simulation.run(1);
    assertEquals(first, Simulation.run(1));
    assertNotEquals(first, Simulation.run(2));
  }

  @ParameterizedTest
  @MethodSource("faults")
  void a_planted_fault_is_found(PlantedFault fault, String violation, @TempDir Path directory) throws Exception {
    String found = fault.findWith(Simulation.class, "run", directory);
    assertTrue(found.contains(violation), found);
  }

  static List<Arguments> faults() {
    return List.of(
        fault(LeaderCommits.class, "(indexes.length - 1) / 2", "indexes.length / 2", "without a majority"),
        fault(LeaderCommits.class, " && now.getPreviousPeers().isEmpty()", "", "without a majority"),
        fault(LeaderCommits.class, " && before.configuration.equals(now)", "", "a configuration without Ratis"),
        fault(LeaderCommits.class, "now.getLogEntryIndex() <=", "-1 <=", "a configuration without Ratis"),
        fault(LeaderCommits.class, "Math.min(ofMajority(onDisk), now.last)", "ofMajority(onDisk)", "without Ratis"),
        fault(LeaderCommits.class, " && match <= now.last", "", "forgot a commit"),
        fault(LeaderCommits.class, " && now.ratis.log().getFlushIndex() <= now.last", "", "forgot a commit"),
        fault(LeaderAppends.class, "synchronized (ratis.division())", "", "appended"),
        fault(LeaderAppends.class, "&& self.getCurrentTerm() == term", "", "appended out of turn"),
        fault(LeaderAppends.class, " && transfers.get() == 0", "", "appended during a transfer"),
        fault(LeaderAppends.class, "commits.leaveToRatis();", "", "hid a response from a transfer"),
        fault(AppendConfirmations.class, "writing = response;", "", "confirmed before the fsync"),
        fault(ApplyLoop.class, "log.getLastCommittedIndex()", "log.getFlushIndex()", "applied an uncommitted entry"),
        fault(ApplyLoop.class, " || !next.hasStateMachineLogEntry()", "", "applied a configuration"));
  }

  private static Arguments fault(Class<?> in, String right, String wrong, String violation) {
    return Arguments.of(new PlantedFault(in, right, wrong), violation);
  }
}
