package dev.keelson.etcdctl.v3.cluster;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.AlarmRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.base.GoDuration;
import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;

/** {@code endpoint health}: does a linearizable read on each endpoint in parallel; prints in completion order. */
final class HealthCommand {
  private static final RangeRequest PROBE =
      RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("health")).build();

  private HealthCommand() {}

  static void run(Session session) throws InterruptedException {
    var endpoints = Endpoints.of(session);
    var results = new ArrayBlockingQueue<HealthReport.Entry>(Math.max(1, endpoints.size()));
    for (var endpoint : endpoints) {
      Threads.start("health", () -> results.add(probe(session, endpoint)));
    }
    var entries = new ArrayList<HealthReport.Entry>();
    for (var i = 0; i < endpoints.size(); i++) {
      entries.add(results.take());
    }
    session.report(new HealthReport(entries, session.terminal()));
    if (entries.stream().anyMatch(entry -> !entry.healthy())) {
      throw Failure.error("unhealthy cluster");
    }
  }

  private static HealthReport.Entry probe(Session session, String endpoint) {
    var time = session.terminal().time();
    var beginNanos = time.monotonicNanos();
    long tookNanos;
    String error;
    try (var client = session.client().withEndpoints(List.of(endpoint))) {
      var deadline = session.deadline();
      error = readError(client, deadline);
      tookNanos = time.monotonicNanos() - beginNanos;
      if (error.isEmpty()) {
        error = alarms(client, deadline);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      tookNanos = time.monotonicNanos() - beginNanos;
      error = "interrupted";
    }
    return new HealthReport.Entry(endpoint, error.isEmpty(), GoDuration.format(Duration.ofNanos(tookNanos)), error);
  }

  /** Returns the read's error, or an empty string. A denied read counts as healthy, because it needed a quorum. */
  private static String readError(Client client, Deadline deadline) throws InterruptedException {
    try {
      client.callWithRetry(Rpcs.range(), PROBE, deadline);
      return "";
    } catch (RpcException refused) {
      return isDenied(refused) ? "" : ErrorText.of(refused.status());
    }
  }

  /** Returns the active alarms in etcd 3.5's wording, or an empty string. */
  private static String alarms(Client client, Deadline deadline) throws InterruptedException {
    try {
      var text = new StringBuilder();
      for (var member : client.callWithRetry(Rpcs.alarm(), AlarmRequest.getDefaultInstance(), deadline)
          .getAlarmsList()) {
        text.append(switch (member.getAlarm()) {
          case NOSPACE -> "NOSPACE ";
          case CORRUPT -> "CORRUPT ";
          case NONE, UNRECOGNIZED -> "UNKNOWN ";
        });
      }
      return text.isEmpty() ? "" : "Active Alarm(s): " + text;
    } catch (RpcException refused) {
      return isDenied(refused) ? "" : "Unable to fetch the alarm list";
    }
  }

  /** A probe often has a certificate whose name is not that of a user. */
  private static boolean isDenied(RpcException refused) {
    return ErrorText.of(refused.status()).equals("etcdserver: permission denied");
  }
}
