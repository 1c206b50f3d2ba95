package dev.keelson.etcdctl.v3.lease;

import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseLeasesRequest;
import dev.keelson.api.proto.etcd.LeaseRevokeRequest;
import dev.keelson.api.proto.etcd.LeaseTimeToLiveRequest;
import dev.keelson.base.GoSyntaxException;
import dev.keelson.etcdctl.command.Command;
import dev.keelson.etcdctl.command.Flag;
import dev.keelson.etcdctl.go.GoNumber;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@code lease} commands. */
public final class LeaseCommands {
  private LeaseCommands() {}

  public static @Nullable Command<Session> find(String path) {
    return switch (path) {
      case "lease grant" -> new Command<>(
          path, "<ttl>", "Create a lease with a TTL in seconds", List.of(), List.of("etcdctl lease grant 60"),
          LeaseCommands::grant);
      case "lease revoke" -> new Command<>(
          path, "<leaseID>", "Revoke a lease and delete its keys", List.of(),
          List.of("etcdctl lease revoke 694d77aa9e38260f"), LeaseCommands::revoke);
      case "lease timetolive" -> new Command<>(
          path, "<leaseID> [options]", "Show the granted and the remaining TTL of a lease",
          List.of(Flag.bool("keys", "also list the lease's keys")),
          List.of("etcdctl lease timetolive 694d77aa9e38260f --keys"), LeaseCommands::timeToLive);
      case "lease list" -> new Command<>(
          path, "", "List the IDs of all leases", List.of(), List.of("etcdctl lease list"), LeaseCommands::list);
      case "lease keep-alive" -> new Command<>(
          path, "[options] <leaseID>", "Renew a lease until interrupted",
          List.of(Flag.bool("once", "renew the lease once and exit")),
          List.of("etcdctl lease keep-alive 694d77aa9e38260f --once"), LeaseCommands::keepAlive);
      default -> null;
    };
  }

  private static void grant(Session session) throws InterruptedException {
    var ttlSeconds = ttl(singleArgument(session, "lease grant command needs TTL argument"));
    try {
      var request = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
      session.report(new GrantReport(session.client().callOnce(Rpcs.leaseGrant(), request, session.deadline())));
    } catch (RpcException refused) {
      throw Failure.error("failed to grant lease (" + ErrorText.of(refused.status()) + ")");
    }
  }

  private static void revoke(Session session) throws InterruptedException {
    var lease = lease(singleArgument(session, "lease revoke command needs 1 argument"));
    try {
      var request = LeaseRevokeRequest.newBuilder().setID(lease).build();
      session.report(new RevokeReport(lease, session.client()
          .callOnce(Rpcs.leaseRevoke(), request, session.deadline())));
    } catch (RpcException refused) {
      throw Failure.error("failed to revoke lease (" + ErrorText.of(refused.status()) + ")");
    }
  }

  private static void timeToLive(Session session) throws InterruptedException {
    var lease = lease(singleArgument(session, "lease timetolive command needs lease ID as argument"));
    var keys = session.arguments().bool("keys");
    session.report(new TimeToLiveReport(
        session.callWithRetry(Rpcs.leaseTimeToLive(), LeaseTimeToLiveRequest.newBuilder().setID(lease).setKeys(keys)
            .build()),
        keys));
  }

  private static void list(Session session) throws InterruptedException {
    session.report(new LeasesReport(session.callWithRetry(Rpcs.leaseLeases(),
        LeaseLeasesRequest.getDefaultInstance())));
  }

  private static void keepAlive(Session session) throws InterruptedException {
    var lease = lease(singleArgument(session, "lease keep-alive command needs lease ID as argument"));
    var time = session.terminal().time();
    var keeper = new LeaseRenewer(session.client(), lease, Deadline.never(time), time);
    if (session.arguments().bool("once")) {
      renewOnce(session, keeper);
      return;
    }
    try {
      keeper.keepAlive(response -> session.report(new KeepAliveReport(response)));
    } catch (RpcException ended) {
      throw Failure.error(ErrorText.of(ended.status()));
    }
    if (session.reporter().isSimple()) {
      session.terminal().out().println("lease " + LeaseText.id(lease) + " expired or revoked.");
    }
  }

  private static void renewOnce(Session session, LeaseRenewer keeper) throws InterruptedException {
    try {
      var response = keeper.renewOnce(session.deadline());
      if (response.getTTL() <= 0) {
        throw new Failure(ExitCode.BAD_CONNECTION, "etcdserver: requested lease not found");
      }
      session.report(new KeepAliveReport(response));
    } catch (RpcException refused) {
      throw new Failure(ExitCode.BAD_CONNECTION, ErrorText.of(refused.status()));
    }
  }

  private static String singleArgument(Session session, String message) {
    if (session.words().size() != 1) {
      throw Failure.badArguments(message);
    }
    return session.words().getFirst();
  }

  private static long ttl(String text) {
    try {
      return GoNumber.parseInt(text, 10);
    } catch (GoSyntaxException invalid) {
      throw Failure.badArguments("bad TTL (" + invalid.text() + ")");
    }
  }

  private static long lease(String text) {
    try {
      return GoNumber.parseInt(text, 16);
    } catch (GoSyntaxException invalid) {
      throw Failure.badArguments("bad lease ID arg (" + invalid.text() + "), expecting ID in Hex");
    }
  }
}
