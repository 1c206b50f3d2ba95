package dev.keelson.raft.ratis.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;

/** Reads as many log entries as one request can hold. Read failures are also passed to {@code unreadable}. */
public record EntryReader(RaftLog log, Consumer<RaftLogIOException> unreadable) {
  /** The most entries in one request. They must fit into the follower's log queue, or its loop would block. */
  public static final int ENTRIES_MAX = RaftServerConfigKeys.Log.QUEUE_ELEMENT_LIMIT_DEFAULT / 2;

  /** Bytes of entries in one request, unless a single one is longer. */
  private static final int BYTES_MAX = 4 << 20;

  /** Returns the entries from {@code first} on. The size limit does not apply to the first. */
  List<LogEntryProto> from(long first) throws RaftLogIOException {
    List<LogEntryProto> entries = new ArrayList<>();
    long end = Math.min(log.getNextIndex(), first + ENTRIES_MAX);
    int bytes = 0;
    for (long index = first; index < end; index++) {
      LogEntryProto entry = entry(index);
      bytes += entry.getSerializedSize();
      if (bytes > BYTES_MAX && !entries.isEmpty()) {
        break;
      }
      entries.add(entry);
    }
    return entries;
  }

  private LogEntryProto entry(long index) throws RaftLogIOException {
    try {
      LogEntryProto entry = log.get(index);
      if (entry == null) {
        throw new RaftLogIOException("entry " + index + " is no longer in the log");
      }
      return entry;
    } catch (RaftLogIOException failure) {
      unreadable.accept(failure);
      throw failure;
    }
  }
}
