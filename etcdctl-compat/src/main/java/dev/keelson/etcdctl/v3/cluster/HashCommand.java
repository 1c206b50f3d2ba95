package dev.keelson.etcdctl.v3.cluster;

import dev.keelson.api.proto.etcd.HashKVRequest;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/** {@code endpoint hashkv}: prints each endpoint's hash of its key history. */
final class HashCommand {
  private HashCommand() {}

  static void run(Session session) throws InterruptedException {
    var request = HashKVRequest.newBuilder().setRevision(session.arguments().number("rev")).build();
    var found = new ArrayList<HashReport.Entry>();
    @Nullable String lastError = null;
    for (var endpoint : Endpoints.of(session)) {
      try (var client = session.client().forEndpoint(endpoint)) {
        found.add(new HashReport.Entry(endpoint, client.callWithRetry(Rpcs.hashKV(), request, session.deadline())));
      } catch (RpcException refused) {
        lastError = ErrorText.of(refused.status());
        session.terminal().printError("Failed to get the hash of endpoint " + endpoint + " (" + lastError + ")");
      }
    }
    session.report(new HashReport(found));
    if (lastError != null) {
      throw Failure.error(lastError);
    }
  }
}
