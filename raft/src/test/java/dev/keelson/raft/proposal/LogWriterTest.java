package dev.keelson.raft.proposal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.NoListener;
import dev.keelson.raft.TestLoop;
import dev.keelson.raft.leadership.Deadline;
import dev.keelson.raft.leadership.Leadership;
import dev.keelson.raft.leadership.MemberRole;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the leader begins an entry, and what it takes in. Member 1 leads in term 5. */
final class LogWriterTest {
  private static final long TERM = 5;
  private static final Duration LONG = Duration.ofMinutes(1);

  private final TestLoop still = new TestLoop(SystemTime.CLOCK);
  private final Leadership leadership = new Leadership(
      still.loop(), SystemTime.CLOCK, () -> new MemberRole.Leading(TERM), _ -> true, new NoListener(),
      Duration.ofSeconds(1));
  private final PendingProposals book = new PendingProposals(new SplittableRandom(1), SystemTime.CLOCK);
  private final Proposer own = new Proposer(still.loop(), SystemTime.CLOCK, book, leadership,
      (_, _) -> CompletableFuture.failedFuture(new IllegalStateException("a leader forwards nothing")), 1);
  private final LogWriter writer = new LogWriter(still.loop(), leadership, own, this::append, 1);
  private final List<Entry> entries = new ArrayList<>();

  private record Entry(int commands, CompletableFuture<Void> settled) {}

  @BeforeEach
  void lead() throws Exception {
    own.whileLeading(writer::writePending);
    still.run(() -> leadership.refresh(1));
  }

  @AfterEach
  void stop() {
    still.close();
  }

  private LeaderLog.Appending append(long term, byte[] bytes) {
    assertEquals(TERM, term);
    var settled = new CompletableFuture<Void>();
    var commands = new ArrayList<Long>();
    EntryCodec.read(bytes, (_, id, _, _) -> commands.add(id));
    entries.add(new Entry(commands.size(), settled));
    return new LeaderLog.Appending(true, settled);
  }

  private List<Integer> sizes() {
    return entries.stream().map(Entry::commands).toList();
  }

  private void settle(int entry) throws InterruptedException {
    still.run(() -> entries.get(entry).settled.complete(null));
    still.run(() -> { });
  }

  private void propose(int commands) throws InterruptedException {
    for (int i = 0; i < commands; i++) {
      CompletableFuture<Reply> _ = own.propose(new byte[] {1}, LONG, Duration.ZERO);
    }
    still.run(() -> { });
  }

  @Test
  void beside_an_entry_in_flight_only_one_that_is_as_large_begins() throws Exception {
    propose(1);
    propose(1);
    propose(3);
    assertEquals(List.of(1, 1), sizes());
    settle(0);
    assertEquals(List.of(1, 1, 3), sizes());
    settle(1);
    propose(2);
    assertEquals(List.of(1, 1, 3), sizes());
    propose(1);
    assertEquals(List.of(1, 1, 3, 3), sizes());
  }

  @Test
  void what_waits_goes_when_nothing_is_in_flight() throws Exception {
    propose(1);
    propose(1);
    propose(9);
    settle(0);
    settle(1);
    propose(1);
    assertEquals(List.of(1, 1, 9), sizes());
    settle(2);
    assertEquals(List.of(1, 1, 9, 1), sizes());
  }

  @Test
  void a_followers_commands_count_too() throws Exception {
    propose(1);
    propose(1);
    propose(2);
    settle(0);
    settle(1);
    assertEquals(List.of(1, 1, 2), sizes());
    var proposal = new Proposal(7, new byte[] {1}, Proposal.ANY_TERM, new Deadline(0, 0, 0));
    var chunk = new Chunk(TERM, 2, 7, 1, Bytes.wrap(EntryCodec.chunk(2, List.of(proposal))));
    var answers = new ArrayList<CompletableFuture<Chunk.Result>>();
    still.run(() -> answers.add(writer.offer(chunk)));
    assertFalse(answers.getFirst().isDone());
    propose(1);
    assertEquals(List.of(1, 1, 2, 2), sizes());
    assertEquals(Chunk.Result.APPENDED, answers.getFirst().join());
  }
}
