package dev.keelson.api.etcd.ops;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.keelson.api.etcd.page.HttpEndpoint;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.raft.Replica;
import dev.keelson.serving.http.HttpCall;
import java.lang.management.ManagementFactory;

/** {@code /debug/vars}: the variables of Go's expvar page that exist here too. */
final class DebugVars implements HttpEndpoint {
  private final Replica replica;
  private final long memberId;

  DebugVars(Replica replica, long memberId) {
    this.replica = replica;
    this.memberId = memberId;
  }

  @Override
  public void serve(HttpCall call) {
    var raft = replica.status();
    var state = raft.leads() ? "StateLeader" : "StateFollower";
    var body = """
        {
        "file_descriptor_limit": %d,
        "raft.status": {"id":"%x","term":%d,"commit":%d,"lead":"%x","raftState":"%s","applied":%d}
        }
        """.formatted(
            fileDescriptorLimit(), memberId, raft.term(), raft.commitIndex(), raft.leaderId(), state,
            raft.appliedIndex());
    call.respond(200, "application/json; charset=utf-8", TextResponses.bytes(body));
  }

  private static long fileDescriptorLimit() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : 0;
  }
}
