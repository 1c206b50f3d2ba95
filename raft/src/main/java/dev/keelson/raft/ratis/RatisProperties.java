package dev.keelson.raft.ratis;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.proposal.Limits;
import dev.keelson.raft.ratis.rpc.EntryReader;
import dev.keelson.raft.ratis.rpc.PeerRpc;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The configuration of Ratis. Every value that is not Ratis' default has its reason here. */
final class RatisProperties {
  private static final int MEBI = 1 << 20;

  /** Small segments: whole ones are cached on the heap, and whole ones are purged. */
  private static final int SEGMENT_BYTES_MAX = 8 * MEBI;

  private static final int SEGMENTS_CACHED_MAX = 2;

  /** The largest message between members. It far exceeds the longest entry, even one from an earlier release. */
  static final int MESSAGE_BYTES_MAX = 64 * MEBI;

  private RatisProperties() {}

  /** {@code entryBytesMax} is the size of the longest entry now in the log. */
  static RaftProperties of(ReplicaSettings settings, int entryBytesMax) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(storage(settings.directory()).toFile()));
    properties.set("raft.rpc.type", PeerRpc.Type.class.getName());
    timing(properties, settings);
    // Members of the first release accept commands of any size that the flag allows.
    int proposedMax = Math.min(settings.requestBytesMax(), MESSAGE_BYTES_MAX) + 2 * Limits.ENTRY_BYTES_MAX;
    log(properties, settings,
        Math.max(Math.max(Limits.LONG_ENTRY_BYTES_MAX, proposedMax), entryBytesMax + MEBI));
    memory(properties);
    return properties;
  }

  /** Ratis' own directory. */
  static Path storage(Path directory) {
    return directory.resolve("ratis");
  }

  private static void timing(RaftProperties properties, ReplicaSettings settings) {
    long electionMillis = settings.electionTimeout().toMillis();
    // Ratis sends heartbeats every half of the minimum.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(electionMillis));
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(2 * electionMillis));
    // A member that has just started campaigns early. Pre-vote makes that harmless if there is a leader.
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(Math.max(1, electionMillis / 20)));
    RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(Math.max(2, electionMillis / 5)));
    // Ratis' ten seconds would keep a former leader out of elections after a partition heals.
    RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, millis(electionMillis));
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
  }

  private static void log(RaftProperties properties, ReplicaSettings settings, int entryBytes) {
    RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(SEGMENT_BYTES_MAX));
    // SegmentChannel preallocates, from the first write of entries on.
    RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(1));
    RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, SEGMENTS_CACHED_MAX);
    RaftServerConfigKeys.Log.setSegmentCacheSizeMax(
        properties, SizeInBytes.valueOf((long) SEGMENTS_CACHED_MAX * SEGMENT_BYTES_MAX));
    RaftServerConfigKeys.Log.setWriteBufferSize(properties, SizeInBytes.valueOf(entryBytes + 8L));
    // The limit of an entry; requests are cut by PeerAppender.
    RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, SizeInBytes.valueOf(entryBytes));
    // A follower queues entries directly on the loop that received them, which saves two thread switches.
    RaftServerConfigKeys.Log.setAppendEntriesComposeEnabled(properties, false);
    RaftServerConfigKeys.Log.Appender.setBufferElementLimit(properties, EntryReader.ENTRIES_MAX);
    // The replica flushes, ships checkpoints and purges by itself.
    RaftServerConfigKeys.Snapshot.setAutoTriggerEnabled(properties, false);
    RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
    // An entry with the commit index after each commit would double the writes; heartbeats carry it (see Appenders).
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    RaftServerConfigKeys.Log.setUnsafeFlushEnabled(properties, !settings.fsync());
  }

  private static void memory(RaftProperties properties) {
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.valueOf(2, TimeUnit.SECONDS));
    properties.set(RaftServerConfigKeys.Log.QUEUE_BYTE_LIMIT_KEY, "32MB");
  }

  private static TimeDuration millis(long millis) {
    return TimeDuration.valueOf(millis, MILLISECONDS);
  }
}
