package dev.keelson.etcdctl.v3.lease;

import dev.keelson.api.proto.etcd.LeaseKeepAliveRequest;
import dev.keelson.api.proto.etcd.LeaseKeepAliveResponse;
import dev.keelson.base.time.Time;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.grpc.StatusCode;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.Rpcs;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Renews a lease three times per TTL, and continues after lost connections and leader changes. Only the thread that
 * calls {@link #keepAlive} uses an instance: the main thread, or "lease keeper" for a lock.
 */
public final class LeaseRenewer {
  /** How long etcd's client waits before it opens a new stream. */
  private static final Duration REOPEN_PAUSE = Duration.ofMillis(500);

  private final Client client;
  private final long lease;
  private final Time time;
  /** When the lease expires unless it is renewed. */
  private Deadline expiry;

  /** {@code expiry} is when the lease expires, or never if that is unknown. */
  public LeaseRenewer(Client client, long lease, Deadline expiry, Time time) {
    this.client = client;
    this.lease = lease;
    this.expiry = expiry;
    this.time = time;
  }

  /** Renews the lease once. The response's TTL is 0 if the lease does not exist. */
  public LeaseKeepAliveResponse renewOnce(Deadline deadline) throws RpcException, InterruptedException {
    var request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    try (var call = client.open(Rpcs.leaseKeepAlive(), true, deadline)) {
      call.send(request, true, deadline);
      var response = call.receive(deadline);
      if (response == null) {
        throw new RpcException(StatusCode.UNAVAILABLE, "the server closed the keep-alive stream without a response");
      }
      return response;
    }
  }

  /** Renews the lease until it is revoked or expires, and passes each response to {@code renewed}. */
  public void keepAlive(Consumer<LeaseKeepAliveResponse> renewed) throws RpcException, InterruptedException {
    while (!expiry.hasPassed()) {
      try {
        renewOnOneStream(renewed);
        return;
      } catch (RpcException broken) {
        if (broken.code() != StatusCode.UNAVAILABLE && !expiry.hasPassed()) {
          throw broken;
        }
      }
      time.pause(expiry.atMost(REOPEN_PAUSE).left());
    }
  }

  /** Returns when the server reports that the lease is gone. */
  private void renewOnOneStream(Consumer<LeaseKeepAliveResponse> renewed) throws RpcException, InterruptedException {
    var request = LeaseKeepAliveRequest.newBuilder().setID(lease).build();
    try (var call = client.open(Rpcs.leaseKeepAlive(), true, expiry)) {
      while (true) {
        call.send(request, false, expiry);
        var response = call.receive(expiry);
        if (response == null) {
          throw new RpcException(StatusCode.UNAVAILABLE, "the server closed the keep-alive stream");
        }
        if (response.getTTL() <= 0) {
          return;
        }
        expiry = Deadline.after(Duration.ofSeconds(response.getTTL()), time);
        renewed.accept(response);
        time.pause(Duration.ofSeconds(response.getTTL()).dividedBy(3));
      }
    }
  }
}
