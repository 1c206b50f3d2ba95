package dev.keelson.etcdctl.v3.recipe;

import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.lease.LeaseRenewer;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** A lease that the thread "lease keeper" renews. Other threads can wait for its renewal or loss. */
final class HeldLease {
  private final long id;
  private final CountDownLatch renewedOrLost = new CountDownLatch(1);
  private final CountDownLatch lost = new CountDownLatch(1);

  private HeldLease(long id) {
    this.id = id;
  }

  static HeldLease grant(Client client, long ttlSeconds, Time time) throws RpcException, InterruptedException {
    var request = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
    var granted = client.callOnce(Rpcs.leaseGrant(), request, Deadline.never(time));
    var lease = new HeldLease(granted.getID());
    var expiry = Deadline.after(Duration.ofSeconds(granted.getTTL()), time);
    var keeper = new LeaseRenewer(client, lease.id, expiry, time);
    Threads.start("lease keeper", () -> lease.keepAlive(keeper));
    return lease;
  }

  private void keepAlive(LeaseRenewer keeper) {
    try {
      keeper.keepAlive(_ -> renewedOrLost.countDown());
    } catch (RpcException failed) {
      // The finally block wakes the waiting threads.
      return;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      lost.countDown();
      renewedOrLost.countDown();
    }
  }

  long id() {
    return id;
  }

  /** Waits for the first renewal. Returns false if the lease is lost. */
  boolean awaitRenewal() throws InterruptedException {
    renewedOrLost.await();
    return lost.getCount() > 0;
  }

  /** Blocks until the lease is lost. */
  void awaitLoss() throws InterruptedException {
    lost.await();
  }
}
