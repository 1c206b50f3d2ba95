package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.proposal.LeaderLog;
import dev.keelson.raft.ratis.internal.DirectLog;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The direct path on the leader: appends entries to Ratis' log and sends them, without the bookkeeping that Ratis does
 * for its clients. {@link #append} runs on the replica's loop; the rest is thread-safe.
 */
public final class LeaderAppends implements LeaderLog {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderAppends.class);
  private static final Appending REFUSED = new Appending(false, CompletableFuture.completedFuture(null));
  /** The result for a dropped entry. It counts as appended, so its proposals are not sent again in this term. */
  private static final Appending DROPPED = new Appending(true, CompletableFuture.completedFuture(null));

  private final LeaderCommits commits;
  private final BiConsumer<LogEntryProto, TermIndex> send;
  /** Ratis identifies an entry by client and call number when it applies it. */
  private final ByteString client = ClientId.randomId().toByteString();
  private final AtomicReference<@Nullable Started> started = new AtomicReference<>();
  private final AtomicInteger transfers = new AtomicInteger();
  private final Queue<Unapplied> unapplied = new ConcurrentLinkedQueue<>();
  private long nextCall = 1;

  private record Started(DirectLog ratis, int entryBytesMax) {}

  private record Unapplied(long index, CompletableFuture<Void> settled) {}

  public LeaderAppends(Appenders appenders) {
    this(appenders.commits(), appenders::appended);
  }

  /** @param send passes an entry, and the position of the one before it, to the followers */
  LeaderAppends(LeaderCommits commits, BiConsumer<LogEntryProto, TermIndex> send) {
    this.commits = commits;
    this.send = send;
  }

  public void start(DirectLog ratis) {
    ratis.afterFlush(commits::flushed);
    var properties = ratis.division().getRaftServer().getProperties();
    started.set(new Started(ratis, RaftServerConfigKeys.Log.Appender.bufferByteLimit(properties).getSizeInt()));
  }

  @Override
  public Appending append(long term, byte[] commands) {
    Started now = started.get();
    try {
      return now == null ? REFUSED : append(now, term, commands);
    } catch (IllegalStateException closing) {
      LOG.debug("failed to append an entry", closing); // Ratis closes its log without taking its lock
      return DROPPED;
    }
  }

  private Appending append(Started now, long term, byte[] commands) {
    DirectLog ratis = now.ratis;
    CompletableFuture<Void> settled = new CompletableFuture<>();
    TermIndex previous;
    LogEntryProto entry;
    synchronized (ratis.division()) { // Ratis changes term, role and configuration under this lock
      previous = leads(ratis, term) ? ratis.log().getLastEntryTermIndex() : null;
      if (previous == null) {
        return REFUSED;
      }
      entry = entry(term, previous.getIndex() + 1, commands);
      if (entry.getSerializedSize() > now.entryBytesMax) { // only members of the first release forward so much
        LOG.warn("dropped an entry of {} bytes; the limit is {}", entry.getSerializedSize(), now.entryBytesMax);
        return DROPPED;
      }
      unapplied.add(new Unapplied(entry.getIndex(), settled));
      CompletableFuture<Long> _ = ratis.log().appendEntry(entry); // the state machine is notified of a failure
      commits.appended(ratis, term, entry.getIndex());
    }
    send.accept(entry, previous); // while the log worker writes it
    return new Appending(true, settled);
  }

  /** Completes the futures of the entries up to {@code index}. */
  public void applied(long index) {
    for (Unapplied first = unapplied.peek(); first != null && first.index <= index; first = unapplied.peek()) {
      unapplied.remove(first);
      first.settled.complete(null);
    }
  }

  /** Completes all futures, because after a change of role or term the entries may never be applied. */
  public void roleChanged() {
    applied(Long.MAX_VALUE);
  }

  /** Refuses entries until a transfer of leadership has ended, so that the successor can catch up. */
  public <T> CompletableFuture<T> pauseDuring(Supplier<CompletableFuture<T>> transfer) {
    transfers.incrementAndGet();
    Started now = started.get();
    if (now != null) {
      synchronized (now.ratis.division()) {
        commits.leaveToRatis(); // Ratis' transfer waits for the successor's response
      }
    }
    return CompletableFuture.completedFuture(transfer).thenCompose(Supplier::get)
        .whenComplete((_, _) -> transfers.decrementAndGet());
  }

  private boolean leads(DirectLog ratis, long term) {
    DivisionInfo self = ratis.division().getInfo();
    return self.getLifeCycleState() == LifeCycle.State.RUNNING && self.isLeaderReady()
        && self.getCurrentTerm() == term && transfers.get() == 0 && ratis.log().isOpened();
  }

  private LogEntryProto entry(long term, long index, byte[] commands) {
    return LogEntryProto.newBuilder()
        .setTerm(term)
        .setIndex(index)
        .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
            .setClientId(client)
            .setCallId(nextCall++)
            .setLogData(UnsafeByteOperations.unsafeWrap(commands)))
        .build();
  }
}
