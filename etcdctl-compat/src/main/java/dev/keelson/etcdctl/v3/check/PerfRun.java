package dev.keelson.etcdctl.v3.check;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.base.time.Time;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Wait;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.Terminal;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.Rpcs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Writes at a constant rate from many threads, which share only the two queues with the command's thread. */
final class PerfRun {
  private static final Duration DURATION = Duration.ofSeconds(60);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(10);
  private static final int KEY_BYTES = 256;

  record Result(double perSecond, double slowestSeconds, double deviationSeconds, long failures) {}

  private final Client client;
  private final PerfLoad load;
  private final ByteString prefix;
  private final Terminal terminal;
  private final Time time;
  /** One ticket permits one write. The queue holds a backlog of at most one second. */
  private final BlockingQueue<Long> tickets;
  private final BlockingQueue<Double> latencies;
  private int batches;
  private long issued;

  PerfRun(Client client, PerfLoad load, ByteString prefix, Terminal terminal) {
    this.client = client;
    this.load = load;
    this.prefix = prefix;
    this.terminal = terminal;
    time = terminal.time();
    tickets = new ArrayBlockingQueue<>(load.writesPerSecond());
    latencies = new ArrayBlockingQueue<>(load.writesPerSecond() * (int) DURATION.toSeconds());
  }

  Result run() throws InterruptedException {
    var end = Deadline.after(DURATION, time);
    var beginNanos = time.monotonicNanos();
    var writers = new ArrayList<Thread>();
    for (var i = 0; i < load.clients(); i++) {
      writers.add(Threads.start("writer", () -> write(end)));
    }
    issueTickets(end);
    for (var writer : writers) {
      writer.join(WRITE_TIMEOUT);
    }
    return result((time.monotonicNanos() - beginNanos) / 1e9);
  }

  /** Issues the tickets in small batches, so that the pace is even. */
  private void issueTickets(Deadline end) throws InterruptedException {
    var perBatch = load.writesPerSecond() / 50.0;
    var _ = Wait.atMost(end.left()).every(Duration.ofMillis(20)).on(time).until(() -> {
      if (end.hasPassed()) {
        return true;
      }
      batches++;
      while (issued < perBatch * batches && !end.hasPassed()) {
        tickets.offer(issued++, end.nanosLeft(), TimeUnit.NANOSECONDS);
      }
      if (batches % 50 == 0) {
        terminal.err().print(".");
        terminal.err().flush();
      }
      return false;
    });
    terminal.err().println("");
    terminal.err().flush();
  }

  private void write(Deadline end) {
    try {
      while (!end.hasPassed()) {
        var ticket = tickets.poll(end.nanosLeft(), TimeUnit.NANOSECONDS);
        if (ticket != null) {
          latencies.offer(timedPut(ticket));
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Writes one key, and returns the latency, or -1 on failure. */
  private double timedPut(long number) throws InterruptedException {
    var text = Long.toString(number);
    var key = prefix.concat(ByteString.copyFromUtf8("0".repeat(Math.max(0, KEY_BYTES - text.length())) + text));
    var request = PutRequest.newBuilder().setKey(key).setValue(PerfCommand.value()).build();
    var beginNanos = time.monotonicNanos();
    try {
      client.callOnce(Rpcs.put(), request, Deadline.after(WRITE_TIMEOUT, time));
      return (time.monotonicNanos() - beginNanos) / 1e9;
    } catch (RpcException refused) {
      return -1;
    }
  }

  private Result result(double elapsedSeconds) {
    var all = List.copyOf(latencies);
    var good = all.stream().filter(seconds -> seconds >= 0).toList();
    var statistics = new DoubleSummaryStatistics();
    good.forEach(statistics::accept);
    var variance = good.stream().mapToDouble(seconds -> Math.pow(seconds - statistics.getAverage(), 2)).sum()
        / Math.max(1, good.size());
    return new Result(
        good.size() / Math.min(elapsedSeconds, (double) DURATION.toSeconds()), Math.max(0, statistics.getMax()),
        Math.sqrt(variance), all.size() - (long) good.size());
  }
}
