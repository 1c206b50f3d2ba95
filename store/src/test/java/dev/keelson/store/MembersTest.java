package dev.keelson.store;

import static dev.keelson.store.StoreDriver.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.store.command.Command;
import dev.keelson.store.command.Refusal;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Member;
import dev.keelson.store.v2.DowngradeMark;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MembersTest {
  private static final Member FIRST = voter(5, "http://a:1");

  @TempDir Path directory;
  private StoreDriver driver;

  @BeforeEach
  void open() throws IOException {
    driver = new StoreDriver(directory.resolve("store"));
    driver.run(new Command.BootstrapMembers(List.of(FIRST)));
  }

  @AfterEach
  void close() {
    driver.close();
  }

  @Test
  void members_are_answered_by_ascending_id_without_a_sign() {
    driver.run(new Command.AddMember(voter(-1, "http://c:1")));
    assertEquals(new Reply.Members(1, List.of(voter(3, "http://b:1"), FIRST, voter(-1, "http://c:1"))),
        driver.run(new Command.AddMember(voter(3, "http://b:1"))));
  }

  @Test
  void a_member_with_an_id_or_a_url_of_another_is_refused() {
    assertEquals(new Refusal.MemberExists(5), refusal(driver.run(new Command.AddMember(voter(5, "http://b:1")))));
    assertEquals(new Refusal.PeerUrlExists(),
        refusal(driver.run(new Command.AddMember(voter(6, "http://b:1", "http://a:1")))));
    assertEquals(List.of(FIRST), members());
  }

  @Test
  void a_removed_member_never_comes_back() {
    driver.run(new Command.AddMember(voter(6, "http://b:1")));
    assertEquals(new Reply.Members(1, List.of(FIRST)), driver.run(new Command.RemoveMember(6)));
    assertEquals(new Refusal.MemberRemoved(6), refusal(driver.run(new Command.AddMember(voter(6, "http://b:1")))));
    assertEquals(new Refusal.MemberRemoved(6), refusal(driver.run(new Command.RemoveMember(6))));
    assertEquals(new Refusal.MemberRemoved(6),
        refusal(driver.run(new Command.ChangeMember(6, List.of("http://b:2")))));
    try (var view = driver.store().view()) {
      assertEquals(List.of(6L), view.removedMembers());
    }
  }

  /** By this, others know a member that comes back without its data. */
  @Test
  void whoever_looks_after_members_hears_that_one_has_published_itself() {
    int before = driver.received.memberChanges;
    driver.run(new Command.PublishMember(FIRST.id(), "a", List.of("http://a:2")));
    assertEquals(before + 1, driver.received.memberChanges);
  }

  @Test
  void a_member_that_is_not_there_is_not_found() {
    assertEquals(new Refusal.MemberNotFound(9), refusal(driver.run(new Command.RemoveMember(9))));
    assertEquals(new Refusal.MemberNotFound(9), refusal(driver.run(new Command.PromoteMember(9))));
    assertEquals(new Refusal.MemberNotFound(9),
        refusal(driver.run(new Command.ChangeMember(9, List.of("http://b:1")))));
  }

  @Test
  void a_member_may_keep_its_own_urls_and_take_no_other_ones() {
    driver.run(new Command.AddMember(voter(6, "http://b:1")));
    assertEquals(new Refusal.PeerUrlExists(),
        refusal(driver.run(new Command.ChangeMember(6, List.of("http://a:1")))));
    assertEquals(new Reply.Members(1, List.of(FIRST, voter(6, "http://b:1", "http://b:2"))),
        driver.run(new Command.ChangeMember(6, List.of("http://b:1", "http://b:2"))));
  }

  @Test
  void the_format_rises_only_if_every_member_that_has_started_confirmed_it() throws IOException {
    driver.run(new Command.AddMember(learner(6, "http://b:1")));
    driver.run(new Command.AddMember(voter(7, "http://c:1")));
    driver.entry(new Command.PublishMember(5, "a", List.of()), new Command.PublishMember(6, "b", List.of()),
        new Command.RaiseFormat(3, List.of(5L)));
    assertEquals(1, driver.store().format(), "the learner has not confirmed it");
    driver.run(new Command.RaiseFormat(3, List.of(5L, 6L)));
    driver.run(new Command.RaiseFormat(2, List.of(5L, 6L)));
    driver.reopen();
    assertEquals(3, driver.store().format());
  }

  @Test
  void the_format_does_not_rise_while_a_downgrade_is_enabled() throws IOException {
    var raise = new Command.RaiseFormat(3, List.of(5L));
    driver.entry(new Command.Tree(DowngradeMark.set()), raise);
    driver.reopen();
    assertEquals(List.of(1, true), List.of(driver.store().format(), driver.store().isDowngrading()));

    driver.entry(new Command.Tree(DowngradeMark.clear()), raise, new Command.Tree(DowngradeMark.set()));
    assertEquals(List.of(3, false), List.of(driver.store().format(), driver.store().isDowngrading()));
  }

  @Test
  void one_learner_may_learn_and_be_promoted_once() {
    driver.run(new Command.AddMember(learner(6, "http://b:1")));
    assertEquals(new Refusal.TooManyLearners(),
        refusal(driver.run(new Command.AddMember(learner(7, "http://c:1")))));
    assertEquals(new Reply.Members(1, List.of(FIRST, voter(6, "http://b:1"))),
        driver.run(new Command.PromoteMember(6)));
    assertEquals(new Refusal.NotLearner(6), refusal(driver.run(new Command.PromoteMember(6))));
  }

  @Test
  void the_command_says_how_many_learners_there_may_be() {
    assertEquals(new Refusal.TooManyLearners(),
        refusal(driver.run(new Command.AddMember(learner(6, "http://b:1"), 0))));
    driver.run(new Command.AddMember(learner(6, "http://b:1"), 2));
    driver.run(new Command.AddMember(learner(7, "http://c:1"), 2));
    assertEquals(new Refusal.TooManyLearners(),
        refusal(driver.run(new Command.AddMember(learner(8, "http://d:1"), 2))));
    assertEquals(List.of(FIRST, learner(6, "http://b:1"), learner(7, "http://c:1")), members());
  }

  private List<Member> members() {
    try (var view = driver.store().view()) {
      return view.members();
    }
  }

  private static Member voter(long id, String... peerUrls) {
    return new Member(id, "", List.of(peerUrls), List.of(), false);
  }

  private static Member learner(long id, String peerUrl) {
    return new Member(id, "", List.of(peerUrl), List.of(), true);
  }
}
