package dev.keelson.raft.ratis.rpc;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto.LogEntryBodyCase;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.LogEntryHeader;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Keeps a follower's configuration equal to the last one in its log. Only the replica's loop calls it.
 *
 * <p>Ratis forgets the configurations among entries that replace others, and those after entries that are sent again.
 * The member would count the votes of an outdated set of voters. Appending such an entry once more restores it, and
 * writes nothing.
 */
public final class OverlappingAppends {
  private OverlappingAppends() {}

  /** Passes any request to Ratis, and returns its answer. */
  public static CompletableFuture<AppendEntriesReplyProto> append(
      RaftServer.Division self, AppendEntriesRequestProto request) throws IOException {
    if (request.getEntriesCount() == 0 || request.getEntries(0).getIndex() >= self.getRaftLog().getNextIndex()) {
      return self.getRaftServer().appendEntriesAsync(request);
    }
    // Ratis refuses entries that it has committed. The leader's next request brings the commit index.
    var uncommitting = request.toBuilder().setLeaderCommit(RaftLog.INVALID_LOG_INDEX).build();
    var response = self.getRaftServer().appendEntriesAsync(uncommitting);
    restoreConfigurations(self, uncommitting);
    return response;
  }

  private static void restoreConfigurations(RaftServer.Division self, AppendEntriesRequestProto request)
      throws IOException {
    RaftLog log = self.getRaftLog();
    long first = request.getEntries(0).getIndex();
    long from = Math.max(first, Math.max(log.getLastCommittedIndex(), self.getRaftConf().getLogEntryIndex()) + 1);
    if (log.getTermIndex(from) == null) {
      return;
    }
    for (LogEntryHeader entry : log.getEntries(from, log.getNextIndex())) {
      if (entry.getLogEntryBodyCase() == LogEntryBodyCase.CONFIGURATIONENTRY) {
        var again = request.toBuilder().clearEntries().addEntries(log.get(entry.getIndex()));
        if (entry.getIndex() > first) {
          again.setPreviousLog(log.getTermIndex(entry.getIndex() - 1).toProto());
        }
        var _ = self.getRaftServer().appendEntriesAsync(again.build());
      }
    }
  }
}
