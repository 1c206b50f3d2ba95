package dev.keelson.api.etcd.ops;

import dev.keelson.api.etcd.page.HttpEndpoint;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.raft.Replica;
import dev.keelson.serving.http.HttpCall;
import java.util.function.LongSupplier;

/** {@code /debug/vars}: the variables of Go's expvar page that exist here too. */
final class DebugVars implements HttpEndpoint {
  private final Replica replica;
  private final long memberId;
  private final LongSupplier fileDescriptorLimit;

  DebugVars(Replica replica, long memberId, LongSupplier fileDescriptorLimit) {
    this.replica = replica;
    this.memberId = memberId;
    this.fileDescriptorLimit = fileDescriptorLimit;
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
            fileDescriptorLimit.getAsLong(), memberId, raft.term(), raft.commitIndex(), raft.leaderId(), state,
            raft.appliedIndex());
    call.respond(200, "application/json; charset=utf-8", TextResponses.bytes(body));
  }
}
