package dev.keelson.orchestrator.operations.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.orchestrator.operations.join.RepairPlan.Repair;
import dev.keelson.orchestrator.operations.join.RepairResponse.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member a1 is damaged. "!" marks an unhealthy member, "?" a learner, and "@" a repair's age in minutes. */
final class RepairPlanTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      a1! b1 c1            | ''            | SAFE    | ''
      a1! b1! c1 d1 e1     | ''            | SAFE    | ''
      a1! b1               | ''            | LATER   | only 1 of 2
      a1! b1! c1           | ''            | LATER   | only 1 of 3
      a1 b1! c1            | ''            | LATER   | only 1 of 3
      a1! b1! c1 d1?       | ''            | LATER   | only 1 of 3
      a1! b1! c1 d1        | ''            | LATER   | only 2 of 4
      a1! b1 c1 d1?        | ''            | LATER   | has not finished joining
      b1 c1                | ''            | REFUSED | has been removed
      b1 c1                | a0@5          | REFUSED | has been removed
      b1 c1                | a1@1440       | REFUSED | has been removed
      b1 c1                | a1@5          | SAFE    | ''
      a2!? b1 c1           | a0@9 a1@5     | SAFE    | ''
      b1! c1               | a1@5          | LATER   | only 1 of 2
      a2 b1 c1             | a1@5          | REFUSED | already has a server named a
      a1! b1! c1 d1 e1     | b1@0          | LATER   | the repair of b
      a1! c1 d1 e1         | b1@59         | LATER   | the repair of b
      a1! b2? c1 d1 e1     | b1@5          | LATER   | the repair of b
      a1! b2 c1 d1 e1      | b1@5          | SAFE    | ''
      a1! c1 d1 e1         | b1@60         | SAFE    | ''
      a1! b1 c1            | a8@1439 a9@5  | REFUSED | 2 times within 24 hours
      a1! b1 c1            | a8@1440 a9@5  | SAFE    | ''
      """)
  void decides(String members, String repairs, Verdict verdict, String reason) {
    var answer = plan(members, repairs, 1).decide(0xa1);
    assertEquals(verdict, answer.verdict(), answer::reason);
    assertTrue(answer.reason().contains(reason), answer::reason);
  }

  @Test
  void a_member_stays_if_the_cluster_allows_no_learner() {
    assertEquals(Verdict.REFUSED, plan("a1! b1 c1", "", 0).decide(0xa1).verdict());
  }

  @Test
  void a_repeated_request_counts_once_and_old_repairs_are_forgotten() {
    var plan = plan("a1! b1 c1", "b0@1440 a1@1 c0@9", 1);
    assertEquals(List.of(repair("c0@9"), repair("a1@0")), plan.with(plan.repairOf(0xa1).orElseThrow()));
  }

  private static RepairPlan plan(String members, String repairs, int learnersMax) {
    return new RepairPlan(words(members).map(RepairPlanTest::member).toList(),
        words(members).filter(word -> !word.contains("!")).map(word -> member(word).id()).collect(Collectors.toSet()),
        words(repairs).map(RepairPlanTest::repair).toList(), learnersMax, NOW);
  }

  private static LocalMember member(String word) {
    var name = word.substring(0, 1);
    return new LocalMember(Long.parseLong(word.substring(0, 2), 16), name,
        List.of("https://" + name + ".example:2380"), List.of(), word.contains("?"));
  }

  private static Repair repair(String word) {
    var member = member(word);
    return new Repair(member.id(), member.name(), member.peerUrls(),
        NOW.minus(Duration.ofMinutes(Long.parseLong(word.substring(3)))).toEpochMilli());
  }

  private static Stream<String> words(String text) {
    return Stream.of(text.split(" ", -1)).filter(word -> !word.isEmpty());
  }
}
