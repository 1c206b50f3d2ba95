package dev.keelson.raft.checkpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.base.time.SystemTime;
import dev.keelson.raft.apply.ApplierGate;
import dev.keelson.raft.apply.EntryApplier;
import dev.keelson.raft.proposal.PendingProposals;
import dev.keelson.raft.wire.Dialer;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.NettyLoop;
import dev.keelson.store.command.Applier;
import dev.keelson.store.command.LogPosition;
import dev.keelson.store.command.Reply;
import dev.keelson.store.command.Submission;
import dev.keelson.store.model.Bytes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What is left of a checkpoint's way when it has come, or has not. */
@Timeout(120)
final class LogKeeperTransferTest {
  private static final long LEADER = 1;
  private static final long SELF = 2;
  private static final LogPosition POSITION = new LogPosition(3, 7);
  private static final byte PART = 4;

  @TempDir private Path directory;
  private final ApplierGate gate = new ApplierGate(new Installed());
  private Runnable reported = () -> { };

  @Test
  void the_connection_ends_when_the_checkpoint_has_come() throws Exception {
    transfer(0, installed -> assertEquals(POSITION, installed.get()));
  }

  @Test
  void the_connection_ends_when_the_checkpoint_is_no_good() throws Exception {
    transfer(5, installed -> assertThrows(ExecutionException.class, installed::get));
  }

  /** The leader's log may have moved on during a long transfer. It would never end if all came again each time. */
  @Test
  void the_next_checkpoint_need_not_bring_the_tables_of_the_last_one() throws Exception {
    var table = Bytes.utf8("rows");
    var sum = new CRC32C();
    sum.update(table.array());
    NettyLoop loop = NettyLoop.start("transfer-test", _ -> { });
    try (ServerSocket leader = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        LogKeeper keeper = keeper(loop, leader.getLocalPort())) {
      for (List<Frame> files : List.of(
          List.<Frame>of(new Frame.File("7.sst"), new Frame.Content(table), new Frame.FileEnd((int) sum.getValue())),
          List.<Frame>of(new Frame.Known("7.sst")))) {
        CompletableFuture<LogPosition> installed = keeper.install(LEADER, _ -> { });
        try (Socket follower = leader.accept()) {
          say(follower, new Frame.Begin(POSITION));
          for (Frame frame : files) {
            say(follower, frame);
          }
          say(follower, new Frame.End(1));
          assertEquals(POSITION, installed.get());
        }
      }
    } finally {
      loop.close();
    }
  }

  /** It may be of a new term, which says that proposals of earlier ones are lost: not those in the new state. */
  @Test
  void nothing_more_is_applied_before_it_is_known_that_the_state_was_replaced() throws Exception {
    List<String> order = new CopyOnWriteArrayList<>();
    var applier = new EntryApplier(
        gate, new PendingProposals(new SplittableRandom(1), SystemTime.CLOCK), SELF, (_, _) -> order.add("applied"));
    Thread applying = new Thread(() -> applier.skip(POSITION));
    reported = () -> {
      applying.start();
      while (applying.getState() != Thread.State.BLOCKED && order.isEmpty()) {
        Thread.onSpinWait();
      }
      order.add("told");
    };
    transfer(0, CompletableFuture::get);
    applying.join();
    assertEquals(List.of("told", "applied"), order);
  }

  @Test
  void a_stop_during_a_flush_is_no_fault() throws Exception {
    List<String> faults = new CopyOnWriteArrayList<>();
    NettyLoop loop = NettyLoop.start("transfer-test", _ -> { });
    var flushing = new CountDownLatch(1);
    var slow = new Installed() {
      @Override
      public LogPosition flush() throws IOException {
        flushing.countDown();
        try {
          new CountDownLatch(1).await();
          throw new AssertionError("nobody ends this wait");
        } catch (InterruptedException stopped) {
          throw new IOException("ShutdownInProgress", stopped);
        }
      }
    };
    var keeper = new LogKeeper(
        new ApplierGate(slow), links(loop, 1), new Staging(directory), 1, (what, _) -> faults.add(what));
    keeper.applied(1, new NoLog());
    flushing.await();
    keeper.close();
    loop.close();
    assertEquals(List.of(), faults);
  }

  private interface Check {
    void of(CompletableFuture<LogPosition> installed) throws Exception;
  }

  /** A leader that says how many files it sent, and sends none. */
  private void transfer(int files, Check check) throws Exception {
    NettyLoop loop = NettyLoop.start("transfer-test", _ -> { });
    try (ServerSocket leader = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        LogKeeper keeper = keeper(loop, leader.getLocalPort())) {
      CompletableFuture<LogPosition> installed = keeper.install(LEADER, _ -> reported.run());
      try (Socket follower = leader.accept()) {
        follower.setSoTimeout(60_000);
        say(follower, new Frame.Begin(POSITION));
        say(follower, new Frame.End(files));
        check.of(installed);
        follower.getInputStream().readAllBytes(); // greeting and request, then the end
      }
    } finally {
      loop.close();
    }
  }

  private LogKeeper keeper(NettyLoop loop, int leaderPort) {
    return new LogKeeper(gate, links(loop, leaderPort), new Staging(directory), 1_000, (_, _) -> { });
  }

  private static Links links(NettyLoop loop, int leaderPort) {
    return new Links(loop, SystemTime.CLOCK, 0xc1, SELF,
        Map.of(LEADER, List.of("http://127.0.0.1:" + leaderPort)), new Dialer(loop, 1 << 20, Optional.empty()),
        Duration.ofSeconds(20));
  }

  /** As members write it to each other: length, kind, the call's number, the part. */
  private static void say(Socket to, Frame frame) throws IOException {
    byte[] part = frame.toBytes();
    to.getOutputStream().write(ByteBuffer.allocate(4 + 9 + part.length)
        .putInt(9 + part.length).put(PART).putLong(1).put(part).array());
  }

  private static final class NoLog implements LogKeeper.Log {
    @Override
    public void markDurable(LogPosition position) {}

    @Override
    public void purge(long index) {}

    @Override
    public long firstNeededIndex() {
      return Long.MAX_VALUE;
    }

    @Override
    public boolean exceeds(long bytesMax) {
      return false;
    }
  }

  private static class Installed implements Applier {
    private final AtomicReference<LogPosition> at = new AtomicReference<>(LogPosition.START);

    @Override
    public List<Reply> apply(LogPosition position, List<Submission> submissions) {
      throw new AssertionError("nothing is to be applied");
    }

    @Override
    public void skip(LogPosition position) {
      throw new AssertionError("nothing is to be applied");
    }

    @Override
    public LogPosition applied() {
      return at.get();
    }

    @Override
    public LogPosition flush() throws IOException {
      return at.get();
    }

    @Override
    public LogPosition checkpoint(Path to) {
      throw new AssertionError("nobody asks for one");
    }

    @Override
    public void install(Path from) {
      at.set(POSITION);
    }
  }
}
