package dev.keelson.raft.ratis.internal;

import dev.keelson.base.memory.Pages;
import dev.keelson.raft.FaultHandler;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.apache.ratis.util.AwaitForSignal;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.TimeDuration;
import org.apache.ratis.util.function.CheckedConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Contains all access to private fields and methods of Ratis. A member calls {@link #requireAll} first, and does not
 * start if a name is missing. An instance provides the direct path of a started server. Thread-safe, unless a method
 * says otherwise.
 */
public final class RatisInternals implements DirectLog {
  private static final String SERVER = "server.impl.RaftServerImpl";
  private static final String SERVER_STATE = "server.impl.ServerState";
  private static final String UPDATER = "server.impl.StateMachineUpdater";
  private static final String LOG = "server.raftlog.segmented.SegmentedRaftLog";

  private final RaftServer.Division division;
  private final RaftLog log;
  private final Object worker;
  private final ApplyLoop applyLoop;
  private final Pages pages = new Pages();
  private @Nullable Object knownSegment; // Only the log worker uses it.

  /** Each constant names a class below {@code org.apache.ratis}, and one of its fields or methods. */
  @SuppressWarnings("ImmutableEnumChecker") // The field or method does not change after the constructor.
  private enum Name {
    STATE(SERVER, "state"),
    EXECUTOR(SERVER, "serverExecutor"),
    TRANSACTIONS(SERVER, "transactionManager"),
    START_AS_PEER(SERVER, "startAsPeer()", RaftPeerRole.class),
    SET_ROLE(SERVER, "setRole()", RaftPeerRole.class, Object.class),
    CHANGE_TO_CANDIDATE(SERVER, "changeToCandidate()", boolean.class),
    CHANGE_TERM(SERVER, "changeToFollowerAndPersistMetadata()", long.class, boolean.class, Object.class),
    VOTED_FOR(SERVER_STATE, "getVotedFor()"),
    GRANT_VOTE(SERVER_STATE, "grantVote()", RaftPeerId.class),
    SAVE_VOTE(SERVER_STATE, "persistMetadata()"),
    GET_UPDATER(SERVER_STATE, "getStateMachineUpdater()"),
    APPLIED_INDEX(UPDATER, "appliedIndex"),
    APPLYING_THREAD(UPDATER, "updater"),
    COMMIT_SIGNAL(UPDATER, "awaitForSignal"),
    CONTEXTS("server.impl.TransactionManager", "contexts"),
    CATCH_UP("server.impl.FollowerInfoImpl", "catchUp()"),
    PAUSE_MONITOR("server.impl.RaftServerProxy", "pauseMonitor"),
    PAUSE_HANDLER("util.JvmPauseMonitor", "handler"),
    META_FILE("server.storage.RaftStorageImpl", "metaFile"),
    META_FILE_REFERENCE("server.storage.RaftStorageImpl$MetaFile", "ref"),
    CACHE_EVICTION(LOG, "cacheEviction"),
    LOG_WORKER(LOG, "fileLogWorker"),
    AFTER_FLUSH(LOG + "Worker", "submitUpdateCommitEvent"),
    WRITE_TASKS(LOG + "Worker", "writeTasks"),
    DURABLE_INDEX(LOG + "Worker$WriteLogTasks", "index"),
    SEGMENT(LOG + "Worker", "out"),
    SEGMENT_BUFFER(LOG + "OutputStream", "out"),
    WRITE_BUFFER("server.raftlog.segmented.BufferedWriteChannel", "writeBuffer"),
    SEGMENT_CHANNEL("server.raftlog.segmented.BufferedWriteChannel", "fileChannel");

    private final String qualified;
    private final @Nullable AccessibleObject found;

    Name(String owner, String member, Class<?>... parameters) {
      qualified = "org.apache.ratis." + owner + "." + member;
      found = find("org.apache.ratis." + owner, member, parameters);
    }

    private static @Nullable AccessibleObject find(String owner, String member, Class<?>[] parameters) {
      try {
        Class<?> type = Class.forName(owner, false, RaftServer.class.getClassLoader());
        AccessibleObject found = member.endsWith("()")
            ? type.getDeclaredMethod(member.replace("()", ""), parameters)
            : type.getDeclaredField(member);
        found.setAccessible(true);
        return found;
      } catch (ReflectiveOperationException | InaccessibleObjectException _) {
        return null; // requireAll reports it.
      }
    }

    Object get(Object owner) {
      try {
        return ((Field) require()).get(owner);
      } catch (IllegalAccessException refused) {
        throw new IllegalStateException("failed to read " + qualified, refused);
      }
    }

    void set(Object owner, Object value) {
      try {
        ((Field) require()).set(owner, value);
      } catch (IllegalAccessException refused) {
        throw new IllegalStateException("failed to set " + qualified, refused);
      }
    }

    @Nullable Object call(Object owner, Object... arguments) {
      try {
        return ((Method) require()).invoke(owner, arguments);
      } catch (InvocationTargetException failed) {
        throw new IllegalStateException(qualified + " failed: " + failed.getCause(), failed);
      } catch (IllegalAccessException refused) {
        throw new IllegalStateException("failed to call " + qualified, refused);
      }
    }

    private AccessibleObject require() {
      return Objects.requireNonNull(found, qualified);
    }
  }

  /** Installs an {@link ApplyLoop}, which calls {@code commands} on Ratis' applying thread for each committed entry. */
  public RatisInternals(RaftServer.Division division, Consumer<LogEntryProto> commands) {
    this.division = division;
    log = division.getRaftLog();
    worker = Name.LOG_WORKER.get(log);

    Map<?, ?> transactions = (Map<?, ?>) Name.CONTEXTS.get(Name.TRANSACTIONS.get(division));
    Object updater = Objects.requireNonNull(Name.GET_UPDATER.call(Name.STATE.get(division)));
    applyLoop = new ApplyLoop(
        log, (RaftLogIndex) Name.APPLIED_INDEX.get(updater), (Thread) Name.APPLYING_THREAD.get(updater), entry -> {
          commands.accept(entry);
          if (!transactions.isEmpty()) { // Ratis keeps one for each entry that it has appended itself
            transactions.remove(TermIndex.valueOf(entry));
          }
        });
    AwaitForSignal replaced = (AwaitForSignal) Name.COMMIT_SIGNAL.get(updater);
    Name.COMMIT_SIGNAL.set(updater, applyLoop);
    replaced.signal();
  }

  /** Resolves every name, and throws if the Ratis on the class path lacks any. */
  public static void requireAll() throws IOException {
    List<String> missing = Stream.of(Name.values()).filter(name -> name.found == null).map(name -> name.qualified)
        .toList();
    if (!missing.isEmpty()) {
      throw new IOException("this version of Apache Ratis is not supported: it lacks " + String.join(", ", missing)
          + ". Use the Ratis libraries that were released with this version of Keelson");
    }
  }

  /** Makes Ratis save its term and vote with a {@link VoteFile}. Call it before the server runs. */
  public static void replaceVoteFile(RaftStorage storage, Path file, FaultHandler faults) throws IOException {
    @SuppressWarnings("unchecked") // Ratis uses its content only through this interface
    var current = (AtomicReference<RaftStorageMetadataFile>) Name.META_FILE_REFERENCE.get(Name.META_FILE.get(storage));
    current.set(new VoteFile(file, storage.getMetadataFile().getMetadata(), faults));
  }

  /**
   * Leaves Ratis' pause monitor only its warning. Otherwise a leader steps down after a pause of one election timeout,
   * even without another member, and a server closes for good after a minute. Call it before the server runs.
   */
  public static void ignorePauses(RaftServer server) {
    Name.PAUSE_HANDLER.set(Name.PAUSE_MONITOR.get(server), (CheckedConsumer<TimeDuration, IOException>) _ -> { });
  }

  /** Replaces the server's thread pool with a wrapper around it. Call it before the server runs. */
  public static void wrapExecutor(RaftServer.Division division, UnaryOperator<ExecutorService> wrapper) {
    Name.EXECUTOR.set(division, wrapper.apply((ExecutorService) Name.EXECUTOR.get(division)));
  }

  /**
   * Stops the thread that evicts log segments from memory, and waits for it. Otherwise closing the log can deadlock: it
   * waits for that thread while it holds the lock that the thread needs after a segment has been filled.
   */
  public static void stopCacheEviction(RaftLog log) {
    ((AwaitToRun) Name.CACHE_EVICTION.get(log)).close();
  }

  /** Makes a follower start an election with a pre-vote. The caller holds the division's lock. */
  public static void startElection(RaftServer.Division division) {
    Name.CHANGE_TO_CANDIDATE.call(division, false);
  }

  /** Makes the leader stop treating a follower as a new member. The caller holds the division's lock. */
  public static void markCaughtUp(FollowerInfo follower) {
    Name.CATCH_UP.call(follower);
  }

  /** Makes a member that is still starting, or is a listener, a follower. The caller holds the division's lock. */
  public static void becomeVoter(RaftServer.Division division) {
    if (division.getInfo().getLifeCycleState() == LifeCycle.State.STARTING) {
      Name.START_AS_PEER.call(division, RaftPeerRole.FOLLOWER);
    } else if (division.getInfo().isListener()) {
      Name.SET_ROLE.call(division, RaftPeerRole.FOLLOWER, "becomeVoter");
    }
  }

  /**
   * Moves to {@code term} and saves a vote for the candidate. The caller holds the division's lock.
   *
   * @return false if the member is in a later term, or has voted for another candidate in this one
   */
  public static boolean vote(RaftServer.Division division, long term, RaftPeerId candidate) {
    Object state = Name.STATE.get(division);
    Object earlier = Name.VOTED_FOR.call(state);
    long current = division.getInfo().getCurrentTerm();
    if (term < current || (term == current && earlier != null && !earlier.equals(candidate))) {
      return false;
    }
    Name.CHANGE_TERM.call(division, term, true, "vote");
    Name.GRANT_VOTE.call(state, candidate);
    Name.SAVE_VOTE.call(state);
    return true;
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
  public void afterFlush(BooleanSupplier handler) {
    Runnable original = (Runnable) Name.AFTER_FLUSH.get(worker);
    Object writes = Name.WRITE_TASKS.get(worker);
    Name.AFTER_FLUSH.set(worker, (Runnable) () -> { // also runs after a truncation
      forgetTruncated(writes);
      if (!handler.getAsBoolean()) {
        original.run();
      }
    });
  }

  /**
   * Ratis reports a write as durable if an earlier flush has reached its index, even if that part of the log was
   * truncated since. A follower would then confirm entries before their fsync.
   */
  private void forgetTruncated(Object writes) {
    long flushed = log.getFlushIndex();
    if ((long) Name.DURABLE_INDEX.get(writes) > flushed) {
      Name.DURABLE_INDEX.set(writes, flushed);
    }
  }

  /**
   * Gives a new segment a {@link SegmentChannel}. Only the log worker calls it, before it writes its buffer.
   *
   * @return false if the segment is the same as at the last call
   */
  public boolean adoptSegment() throws IOException {
    Object now = Name.SEGMENT.get(worker);
    if (now.equals(knownSegment)) {
      return false;
    }
    Object buffered = Name.SEGMENT_BUFFER.get(now);
    Name.SEGMENT_CHANNEL.set(buffered, new SegmentChannel((FileChannel) Name.SEGMENT_CHANNEL.get(buffered)));
    if (knownSegment == null) {
      // All segments share one buffer for the longest entry, 12 MB. Java has touched all its pages to zero them.
      pages.release((ByteBuffer) Name.WRITE_BUFFER.get(buffered));
    }
    knownSegment = now;
    return true;
  }
}
