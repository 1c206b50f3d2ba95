package dev.keelson.api.etcd.metrics;

import dev.keelson.base.meter.Timings;
import dev.keelson.serving.metrics.Family;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Counts the commands and reads of this member, like etcd's metrics of its key space and leases. Thread-safe.
 *
 * <p>All operations of a transaction are counted, and the transaction itself if it has more than one.
 */
public final class WorkMetrics {
  private final LongAdder puts = new LongAdder();
  private final LongAdder deletes = new LongAdder();
  private final LongAdder ranges = new LongAdder();
  private final LongAdder transactions = new LongAdder();
  private final LongAdder granted = new LongAdder();
  private final LongAdder revoked = new LongAdder();
  private final LongAdder renewed = new LongAdder();
  private final LongAdder expired = new LongAdder();

  /** etcd's buckets: from 1 s to 97 days. */
  private final Timings leaseTtls = Timings.doubling(1, 24);
  private final RequestMetrics requests = new RequestMetrics();
  private final WatchMetrics watches = new WatchMetrics();

  public RequestMetrics requests() {
    return requests;
  }

  public WatchMetrics watches() {
    return watches;
  }

  public void applied(Command command, Reply reply) {
    switch (reply) {
      case Reply.Put _, Reply.DeleteRange _, Reply.Range _, Reply.Txn _ -> countReply(reply);
      case Reply.LeaseGranted lease -> {
        granted.increment();
        leaseTtls.add(TimeUnit.SECONDS.toNanos(lease.ttlSeconds()));
      }
      case Reply.Done _ when command instanceof Command.RevokeLease -> revoked.increment();
      case Reply.Done _, Reply.Alarms _, Reply.Members _, Reply.Tree _, Reply.Refused _ -> {}
    }
  }

  /** Counts the operations of a reply. Also called directly for read-only transactions. */
  public void countReply(Reply reply) {
    if (countOperations(reply) > 1) {
      transactions.increment();
    }
  }

  public void countRange() {
    ranges.increment();
  }

  public void leaseRenewed() {
    renewed.increment();
  }

  public void leaseExpired() {
    expired.increment();
  }

  public List<Family> families() {
    return Stream.concat(counters().stream(), watches.families().stream()).toList();
  }

  private List<Family> counters() {
    return List.of(
        requests.family(),
        Family.counter("etcd_mvcc_put_total", "Total number of puts seen by this member.", puts::sum),
        Family.counter("etcd_mvcc_delete_total", "Total number of deletes seen by this member.", deletes::sum),
        Family.counter("etcd_mvcc_range_total", "Total number of ranges seen by this member.", ranges::sum),
        Family.counter("etcd_mvcc_txn_total", "Total number of txns seen by this member.", transactions::sum),
        Family.counter("etcd_debugging_lease_granted_total", "The total number of granted leases.", granted::sum),
        Family.counter("etcd_debugging_lease_revoked_total", "The total number of revoked leases.", revoked::sum),
        Family.counter("etcd_debugging_lease_renewed_total",
            "The number of renewed leases issued by the leader.", renewed::sum),
        Family.counter("etcd_debugging_server_lease_expired_total",
            "The total number of expired leases.", expired::sum),
        Family.histogram("etcd_debugging_lease_ttl_total",
            "Bucketed histogram of lease TTLs.", leaseTtls::histogram));
  }

  private int countOperations(Reply reply) {
    return switch (reply) {
      case Reply.Put _ -> countOne(puts);
      case Reply.DeleteRange _ -> countOne(deletes);
      case Reply.Range _ -> countOne(ranges);
      case Reply.Txn txn -> txn.replies().stream().mapToInt(this::countOperations).sum();
      case Reply.LeaseGranted _, Reply.Alarms _, Reply.Members _, Reply.Done _, Reply.Tree _, Reply.Refused _ -> 0;
    };
  }

  private static int countOne(LongAdder counter) {
    counter.increment();
    return 1;
  }
}
