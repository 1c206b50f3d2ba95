package dev.keelson.etcdctl.v3.recipe;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.kv.KeyRange;
import dev.keelson.etcdctl.v3.kv.RangeReport;
import dev.keelson.etcdctl.v3.session.Session;
import dev.keelson.etcdctl.v3.watch.ResumingWatch;

/** {@code elect}: takes part in an election with a proposal, or prints the current leader's. */
final class ElectCommand {
  /** The default of etcd's client. */
  private static final long TTL_SECONDS = 60;

  private ElectCommand() {}

  static void run(Session session) throws InterruptedException {
    var words = session.words();
    if (words.isEmpty() || words.size() > 2) {
      throw Failure.badArguments("elect takes one election name argument and an optional proposal argument");
    }
    try {
      if (session.arguments().bool("listen")) {
        if (words.size() > 1) {
          throw Failure.badArguments("proposal given but -l is set");
        }
        observe(session, words.getFirst());
      } else {
        if (words.size() < 2) {
          throw Failure.badArguments("no proposal argument but -l not set");
        }
        var candidacy = new Candidacy(session, words.getFirst(), TTL_SECONDS);
        LockCommand.hold(session, candidacy, words.getLast(), "elect: session expired");
      }
    } catch (RpcException refused) {
      throw Failure.error(ErrorText.of(refused.status()));
    }
  }

  /** Prints leaders until a signal arrives, which counts as success. */
  private static void observe(Session session, String name) throws RpcException, InterruptedException {
    var client = session.client();
    try (var _ = Signals.install(session.terminal())) {
      printLeaders(session, client, KeyRange.prefix(name + "/"));
    } catch (InterruptedException signal) {
      return;
    }
  }

  /** Prints the current leader, and every change. */
  private static void printLeaders(Session session, Client client, KeyRange range)
      throws RpcException, InterruptedException {
    var time = session.terminal().time();
    var oldest = Candidacy.oldest(range);
    var shown = ByteString.EMPTY;
    var shownRevision = 0L;
    while (true) {
      var response = client.callWithRetry(Rpcs.range(), oldest, Deadline.never(time));
      if (response.getKvsCount() > 0) {
        var leader = response.getKvs(0);
        if (!leader.getKey().equals(shown) || leader.getModRevision() != shownRevision) {
          session.report(new RangeReport(response.toBuilder().clearMore().setCount(1).build(), false));
          shown = leader.getKey();
          shownRevision = leader.getModRevision();
        }
      }
      var wanted = WatchCreateRequest.newBuilder()
          .setKey(range.key()).setRangeEnd(range.end()).setStartRevision(response.getHeader().getRevision() + 1);
      new ResumingWatch(client, wanted.build(), time).follow(_ -> false);
    }
  }
}
