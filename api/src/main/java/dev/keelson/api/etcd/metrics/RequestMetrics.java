package dev.keelson.api.etcd.metrics;

import dev.keelson.base.meter.Histogram;
import dev.keelson.base.meter.Timings;
import dev.keelson.base.time.SystemTime;
import dev.keelson.serving.metrics.Family;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The duration of reads and proposals on this member, by etcd's request types. Thread-safe. */
public final class RequestMetrics {
  private final SystemTime time = SystemTime.CLOCK;
  private final Map<String, Timings> succeeded = new ConcurrentHashMap<>();
  private final Map<String, Timings> failed = new ConcurrentHashMap<>();

  /** Measures a read until its future completes. */
  public <A> CompletableFuture<A> timed(String type, Supplier<CompletableFuture<A>> read) {
    long start = time.monotonicNanos();
    return read.get().whenComplete((_, failure) -> add(type, failure == null, start));
  }

  /** Measures a proposal until it is applied. */
  public CompletableFuture<Reply> timed(Command command, Supplier<CompletableFuture<Reply>> proposal) {
    long start = time.monotonicNanos();
    return proposal.get().whenComplete(
        (reply, failure) -> add(type(command), failure == null && !(reply instanceof Reply.Refused), start));
  }

  Family family() {
    return Family.histograms("etcd_server_request_duration_seconds",
        "Response latency distribution in seconds for each type.", () -> {
          var all = new HashMap<Map<String, String>, Histogram>();
          succeeded.forEach((type, took) -> all.put(Map.of("type", type, "success", "true"), took.histogram()));
          failed.forEach((type, took) -> all.put(Map.of("type", type, "success", "false"), took.histogram()));
          return all;
        });
  }

  private void add(String type, boolean success, long start) {
    (success ? succeeded : failed).computeIfAbsent(type, _ -> Timings.ofDisk()).add(time.monotonicNanos() - start);
  }

  private static String type(Command command) {
    return switch (command) {
      case Command.Put _ -> "Put";
      case Command.DeleteRange _ -> "DeleteRange";
      case Command.Txn _ -> "Txn";
      case Command.Compact _ -> "Compaction";
      case Command.GrantLease _ -> "LeaseGrant";
      case Command.RevokeLease _ -> "LeaseRevoke";
      case Command.RaiseAlarm _, Command.DisarmAlarm _ -> "Alarm";
      case Command.Auth _ -> "Auth";
      default -> "Unknown";
    };
  }
}
