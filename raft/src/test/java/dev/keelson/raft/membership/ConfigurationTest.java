package dev.keelson.raft.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.store.model.Member;
import java.util.List;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ConfigurationTest {
  private static final long LEADER = 2;
  private static final int VOTERS = 5;
  private static final List<Set<Long>> SUBSETS = IntStream.range(1, 1 << VOTERS)
      .mapToObj(bits -> LongStream.range(0, VOTERS).filter(id -> (bits >> id & 1) == 1).boxed()
          .collect(Collectors.toUnmodifiableSet()))
      .toList();
  private static final Set<Long> ALL = SUBSETS.getLast();

  @Test
  void voters_leave_one_at_a_time_and_a_majority_keeps_running() {
    for (var wanted : SUBSETS) {
      for (var running : SUBSETS) {
        if (running.contains(LEADER) && isMajority(running, ALL) && isMajority(running, wanted)) {
          shrink(wanted, running);
        }
      }
    }
  }

  private static void shrink(Set<Long> wanted, Set<Long> running) {
    var now = new Configuration(ALL, Set.of(), true);
    LongUnaryOperator matchIndex = id -> running.contains(id) ? 8 : 7;
    while (!now.voters().equals(wanted)) {
      var next = now.nextStep(voters(wanted), Set.of(), LEADER, matchIndex);
      var step = now + " to " + next + ", wanted " + wanted + ", running " + running;
      assertEquals(now.voters().size() - 1, next.voters().size(), step);
      assertTrue(next.voters().containsAll(wanted) && isMajority(running, next.voters()), step);
      assertTrue(next.voters().contains(LEADER) || next.voters().equals(wanted), step);
      now = next;
    }
    assertEquals(now, now.nextStep(voters(wanted), Set.of(), LEADER, matchIndex));
  }

  @Test
  void the_last_voters_stay_until_a_new_one_has_joined() {
    var now = new Configuration(Set.of(1L, LEADER), Set.of(), true);
    var successor = voters(Set.of(7L));
    assertEquals(now, now.nextStep(successor, Set.of(), LEADER, _ -> 8));
    assertEquals(Set.of(1L, LEADER, 7L), now.nextStep(successor, Set.of(7L), LEADER, _ -> 8).voters());
  }

  private static boolean isMajority(Set<Long> running, Set<Long> voters) {
    return 2 * voters.stream().filter(running::contains).count() > voters.size();
  }

  private static List<Member> voters(Set<Long> ids) {
    return ids.stream().map(id -> new Member(id, "", List.of(), List.of(), false)).toList();
  }
}
