package dev.keelson.etcdctl.v3.check;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.CompactionRequest;
import dev.keelson.api.proto.etcd.DefragmentRequest;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.kv.KeyRange;
import dev.keelson.etcdctl.v3.session.Session;

/** Verifies that a check's key prefix is unused, and deletes its keys afterwards. */
final class TestKeys {
  private final Session session;
  private final String name;
  private final KeyRange range;

  TestKeys(Session session) {
    this.session = session;
    name = session.arguments().text("prefix");
    range = KeyRange.prefix(name);
  }

  ByteString prefix() {
    return range.key();
  }

  /** Fails if the prefix has keys. The argument is appended to the error message. */
  void requireNone(String punctuation) throws InterruptedException {
    var existing = session.callWithRetry(Rpcs.range(), RangeRequest.newBuilder()
        .setKey(range.key()).setRangeEnd(range.end()).setLimit(1).build());
    if (existing.getKvsCount() > 0) {
      throw new Failure(ExitCode.INVALID_INPUT,
          "prefix \"" + name + "\" has keys. Delete with etcdctl del --prefix " + name + " first" + punctuation);
    }
  }

  /** Deletes the keys, and then compacts and defragments if flags request it. */
  void delete() throws InterruptedException {
    var arguments = session.arguments();
    var out = session.terminal().out();
    var revision = session.callOnce(Rpcs.deleteRange(), DeleteRangeRequest.newBuilder()
        .setKey(range.key()).setRangeEnd(range.end()).build()).getHeader().getRevision();
    if (arguments.bool("auto-compact")) {
      out.println("Compacting with revision " + revision);
      session.callOnce(Rpcs.compact(), CompactionRequest.newBuilder().setRevision(revision).build());
      out.println("Compacted with revision " + revision);
    }
    if (arguments.bool("auto-defrag")) {
      for (var endpoint : session.client().endpoints()) {
        out.println("Defragmenting \"" + endpoint + "\"");
        defragment(endpoint);
        out.println("Defragmented \"" + endpoint + "\"");
      }
    }
  }

  private void defragment(String endpoint) throws InterruptedException {
    try (var member = session.client().forEndpoint(endpoint)) {
      member.callOnce(Rpcs.defragment(), DefragmentRequest.getDefaultInstance(),
          Deadline.never(session.terminal().time()));
    } catch (RpcException refused) {
      throw Failure.error(ErrorText.of(refused.status()));
    }
  }
}
