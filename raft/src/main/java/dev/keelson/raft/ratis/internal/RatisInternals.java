package dev.keelson.raft.ratis.internal;

import dev.keelson.raft.FaultHandler;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The private parts of a started Ratis server that the direct path needs. If a release of Ratis has other names, no
 * member starts. Any thread, unless a method says otherwise.
 */
public final class RatisInternals implements DirectLog {
  private final RaftServer.Division division;
  private final RaftLog log;
  private final Object worker;
  private final Field segment;
  private final ApplyLoop applyLoop;
  private @Nullable Object knownSegment; // the log worker's

  /**
   * Takes over the waiting of Ratis' applying thread.
   *
   * @param commands applies a committed entry with commands, on that thread
   */
  public RatisInternals(RaftServer.Division division, Consumer<LogEntryProto> commands)
      throws ReflectiveOperationException {
    this.division = division;
    log = division.getRaftLog();
    worker = read(log, "fileLogWorker");
    segment = field(worker, "out");

    Map<?, ?> transactions = (Map<?, ?>) read(read(division, "transactionManager"), "contexts");
    Object state = read(division, "state");
    Object updater = method(state, "getStateMachineUpdater").invoke(state);
    applyLoop = new ApplyLoop(log, (RaftLogIndex) read(updater, "appliedIndex"), (Thread) read(updater, "updater"),
        entry -> {
          commands.accept(entry);
          if (!transactions.isEmpty()) { // Ratis keeps one for each entry that it has appended itself
            transactions.remove(TermIndex.valueOf(entry));
          }
        });
    AwaitForSignal replaced = (AwaitForSignal) read(updater, "awaitForSignal");
    field(updater, "awaitForSignal").set(updater, applyLoop);
    replaced.signal();
  }

  /** Makes Ratis save its term and vote with a {@link VoteFile}. Before its server runs. */
  public static void replaceVoteFile(RaftStorage storage, Path file, FaultHandler faults) throws IOException {
    try {
      @SuppressWarnings("unchecked") // Ratis uses its content only through this interface
      var current = (AtomicReference<RaftStorageMetadataFile>) read(read(storage, "metaFile"), "ref");
      current.set(new VoteFile(file, storage.getMetadataFile().getMetadata(), faults));
    } catch (ReflectiveOperationException other) {
      throw new IOException("failed to access the file with the term and the vote", other);
    }
  }

  /**
   * Leaves Ratis' pause monitor only its warning. Otherwise a leader steps down after a pause of one election timeout,
   * even without another member, and a server closes for good after a minute. Before the server runs.
   */
  public static void ignorePauses(RaftServer server) throws ReflectiveOperationException {
    Object monitor = read(server, "pauseMonitor");
    field(monitor, "handler").set(monitor, (CheckedConsumer<TimeDuration, IOException>) _ -> { });
  }

  @Override
  public RaftServer.Division division() {
    return division;
  }

  @Override
  public RaftLog log() {
    return log;
  }

  @Override
  public void commit(long index, long term) {
    if (Math.min(index, log.getFlushIndex()) > log.getLastCommittedIndex()
        && log.updateCommitIndex(index, term, true)) {
      applyLoop.committed();
    }
  }

  @Override
  public void afterFlush(BooleanSupplier handler) throws ReflectiveOperationException {
    Runnable usual = (Runnable) read(worker, "submitUpdateCommitEvent");
    Object writes = read(worker, "writeTasks");
    Field durable = field(writes, "index");
    field(worker, "submitUpdateCommitEvent").set(worker, (Runnable) () -> { // also runs after a truncation
      forgetTruncated(writes, durable);
      if (!handler.getAsBoolean()) {
        usual.run();
      }
    });
  }

  /**
   * Ratis reports a write as durable if an earlier flush has reached its index, even if that part of the log was
   * truncated since. A follower would then confirm entries before their fsync.
   */
  private void forgetTruncated(Object writes, Field durable) {
    try {
      durable.setLong(writes, Math.min(durable.getLong(writes), log.getFlushIndex()));
    } catch (IllegalAccessException broken) {
      throw new IllegalStateException("failed to access the writer of the Raft log", broken);
    }
  }

  /**
   * Gives a new segment a {@link SegmentChannel}. The log worker only, before it writes its buffer.
   *
   * @return false if the segment is the same as at the last call
   */
  public boolean adoptSegment() throws IOException {
    try {
      Object now = segment.get(worker);
      if (now.equals(knownSegment)) {
        return false;
      }
      Object buffered = read(now, "out");
      Field channel = field(buffered, "fileChannel");
      channel.set(buffered, new SegmentChannel((FileChannel) channel.get(buffered)));
      if (knownSegment == null) {
        WriteBuffer.releaseUnused((ByteBuffer) read(buffered, "writeBuffer"));
      }
      knownSegment = now;
      return true;
    } catch (ReflectiveOperationException other) {
      throw new IOException("failed to access the open segment of the Raft log", other);
    }
  }

  private static Object read(Object owner, String name) throws ReflectiveOperationException {
    return field(owner, name).get(owner);
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static Method method(Object owner, String name) throws NoSuchMethodException {
    Method method = owner.getClass().getDeclaredMethod(name);
    method.setAccessible(true);
    return method;
  }
}
