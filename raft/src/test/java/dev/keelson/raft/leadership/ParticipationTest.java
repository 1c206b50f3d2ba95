package dev.keelson.raft.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.raft.Participation;
import dev.keelson.raft.RaftStatus;
import dev.keelson.raft.TestLoop;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 1 leads, 2 and 3 vote, and 4 is a learner. */
class ParticipationTest {
  private static final int PATIENCE_TURNS = 2;

  @ParameterizedTest
  @CsvSource({"3, READY, ASIDE", "3, UNKNOWN, NEEDED", "4, READY, ASIDE", "4, UNKNOWN, NORMAL",
      "4, DISK_SHORT, NORMAL"})
  void only_a_voter_without_space_can_be_needed(long id, Fitness others, Participation expected) throws Exception {
    try (var loop = new TestLoop(() -> 0)) {
      var member = new StepAside(loop.loop(), new Voters(others), id, PATIENCE_TURNS);
      loop.run(() -> member.reportDisk(true, false));
      for (int turn = 0; turn <= PATIENCE_TURNS; turn++) {
        loop.run(member::tick);
      }
      assertEquals(expected, member.participation());
    }
  }

  private record Voters(Fitness each) implements StepAside.Group {
    @Override
    public RaftStatus status() {
      return new RaftStatus(1, 1, false, 0, 0);
    }

    @Override
    public Set<Long> voters() {
      return Set.of(1L, 2L, 3L);
    }

    @Override
    public CompletableFuture<Fitness> fitness(long memberId) {
      return CompletableFuture.completedFuture(each);
    }

    @Override
    public CompletableFuture<Void> handOver(Set<Long> voters) {
      throw new AssertionError("a follower has no leadership to hand over");
    }
  }
}
