package dev.keelson.orchestrator.operations.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.orchestrator.operations.join.AdmissionPlan.Step;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AdmissionPlanTest {
  private static final String URL = "https://10.0.0.9:2380";
  private static final LocalMember FIRST = voter(1, "a", "https://10.0.0.1:2380");

  private static LocalMember voter(long id, String name, String url) {
    return new LocalMember(id, name, List.of(url), List.of(), false);
  }

  private static LocalMember learner(String name, String url) {
    return new LocalMember(2, name, List.of(url), List.of(), true);
  }

  private static Step next(Set<Long> connected, Set<Long> abandoned, LocalMember... members) {
    return new AdmissionPlan(List.of(members), connected, abandoned, 1).next("new", List.of(URL));
  }

  private static void assertRefused(String part, Step step) {
    var sentence = assertInstanceOf(Step.Refuse.class, step).sentence();
    assertTrue(sentence.contains(part), sentence);
  }

  @Test
  void a_new_server_becomes_a_learner() {
    assertEquals(new Step.AddLearner(), next(Set.of(1L), Set.of(), FIRST));
  }

  @Test
  void the_name_or_url_of_a_voter_is_refused_whether_it_is_up_or_down() {
    for (var connected : List.of(Set.of(1L), Set.of(1L, 3L))) {
      assertRefused("keelson remove new", next(connected, Set.of(), FIRST, voter(3, "new", "https://10.0.0.3:2380")));
      assertRefused("keelson remove old", next(connected, Set.of(), FIRST, voter(3, "old", URL)));
    }
    assertRefused("keelson remove 1f", next(Set.of(1L), Set.of(), FIRST, voter(31, "", URL)));
  }

  @Test
  void the_learner_of_an_interrupted_join_is_replaced_at_once_unless_it_runs() {
    for (var earlier : List.of(learner("", URL), learner("new", URL), learner("new", "https://10.0.0.8:2380"))) {
      assertEquals(new Step.RemoveLearner(earlier), next(Set.of(1L), Set.of(), FIRST, earlier));
      assertInstanceOf(Step.Wait.class, next(Set.of(1L, 2L), Set.of(), FIRST, earlier));
    }
  }

  @Test
  void another_learner_is_waited_for_until_it_is_abandoned() {
    var other = learner("other", "https://10.0.0.2:2380");
    assertInstanceOf(Step.Wait.class, next(Set.of(1L, 2L), Set.of(), FIRST, other));
    assertInstanceOf(Step.Wait.class, next(Set.of(1L), Set.of(), FIRST, other));
    assertEquals(new Step.RemoveLearner(other), next(Set.of(1L), Set.of(2L), FIRST, other));
  }

  @Test
  void with_room_for_two_learners_only_one_without_a_name_is_in_the_way() {
    var named = new AdmissionPlan(List.of(FIRST, learner("other", "https://10.0.0.2:2380")), Set.of(1L), Set.of(2L), 2);
    assertEquals(new Step.AddLearner(), named.next("new", List.of(URL)));
    var nameless = new AdmissionPlan(List.of(FIRST, learner("", "https://10.0.0.2:2380")), Set.of(1L), Set.of(), 2);
    assertInstanceOf(Step.Wait.class, nameless.next("new", List.of(URL)));
    assertRefused("--max-learners", new AdmissionPlan(List.of(FIRST), Set.of(1L), Set.of(), 0).next("n", List.of(URL)));
  }

  @Test
  void peer_urls_that_cannot_connect_are_refused_with_the_remedy() {
    for (var url : List.of("https://localhost:2380", "http://127.0.0.1:2380", "http://10.0.0.1:2380")) {
      assertRefused("etcdctl member update 1 ", next(Set.of(1L), Set.of(), voter(1, "a", url)));
    }
    assertRefused("--listen-peer-urls=http://", next(Set.of(1L), Set.of(),
        voter(1, "a", "http://10.0.0.1:2380"), voter(3, "b", "http://10.0.0.3:2380")));
    var plan = new AdmissionPlan(List.of(FIRST), Set.of(1L), Set.of(), 1);
    assertRefused("--advertise-address", plan.next("new", List.of("https://[::1]:2380")));
    assertRefused("use https://", plan.next("new", List.of("http://10.0.0.9:2380")));
  }

  @Test
  void servers_on_one_machine_may_use_loopback() {
    var plan = new AdmissionPlan(List.of(voter(1, "a", "https://localhost:2380")), Set.of(1L), Set.of(), 1);
    assertEquals(new Step.AddLearner(), plan.next("new", List.of("https://127.0.0.2:2380")));
  }
}
