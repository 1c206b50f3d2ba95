package dev.keelson.bench.load;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RequestOp;
import dev.keelson.api.proto.etcd.TxnRequest;
import dev.keelson.base.worker.Threads;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.wire.Keys;
import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Writes and reads the keys that the benchmarks need. etcd's load program cannot do that: it repeats one value, and
 * cannot read in pages. Errors name the peer.
 */
public final class Dataset {
  public static final int LARGE_BYTES = 64 << 10;
  public static final int PAGE_KEYS = 1_000;

  /** With more writers, newly started members on a busy machine would lose their leader. */
  private static final int FILLERS = 4;

  /** etcd's default for --max-txn-ops is 128. */
  private static final int PUTS_PER_TXN = 100;

  private static final Duration FILL_TIMEOUT = Duration.ofMinutes(4);
  private static final Duration LARGE_FILL_TIMEOUT = Duration.ofHours(1);
  private static final Duration COUNT_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PAGING_TIMEOUT = Duration.ofMinutes(10);

  private Dataset() {}

  /** Writes the keys that the workloads read. */
  public static void fill(String peer, Target target) throws IOException, InterruptedException {
    fill(peer, target, 0, Workloads.KEYS);
  }

  /** Writes the keys with numbers from {@code from} up to {@code to}, which is excluded. */
  public static void fill(String peer, Target target, int from, int to) throws IOException, InterruptedException {
    var next = new AtomicInteger(from);
    run("filling " + peer, target, FILLERS, FILL_TIMEOUT, (kv, client) -> {
      var random = new SplittableRandom(from + client);
      for (int first = next.getAndAdd(PUTS_PER_TXN); first < to; first = next.getAndAdd(PUTS_PER_TXN)) {
        var txn = TxnRequest.newBuilder();
        for (int number = first; number < Math.min(first + PUTS_PER_TXN, to); number++) {
          txn.addSuccess(RequestOp.newBuilder().setRequestPut(put(number, Workloads.VALUE_BYTES, random)));
        }
        require(kv.txn(txn.build()).getSucceeded());
      }
    });
  }

  /** Writes values of {@link #LARGE_BYTES}, derived from the seed, under the same keys as {@link #fill}. */
  public static void fillLarge(String peer, Target target, int keys, int seed)
      throws IOException, InterruptedException {
    var next = new AtomicInteger();
    run("filling " + peer, target, FILLERS, LARGE_FILL_TIMEOUT, (kv, client) -> {
      var random = new SplittableRandom(seed + client);
      for (int number = next.getAndIncrement(); number < keys; number = next.getAndIncrement()) {
        require(kv.put(put(number, LARGE_BYTES, random)).getHeader().getRevision() > 1);
      }
    });
  }

  /** Fails unless all keys of a fill exist. */
  public static void count(String peer, Target target, int keys) throws IOException, InterruptedException {
    run("counting the keys of " + peer, target, 1, COUNT_TIMEOUT,
        (kv, _) -> require(kv.range(allKeys().setCountOnly(true).build()).getCount() == keys));
  }

  /** Reads all keys of a fill as kube-apiserver does: in pages, at the revision of the first page. */
  public static void readInPages(String peer, Target target, int keys) throws IOException, InterruptedException {
    run("paging through " + peer, target, 1, PAGING_TIMEOUT, (kv, _) -> {
      var request = allKeys().setLimit(PAGE_KEYS);
      for (int left = keys; left > 0; left -= PAGE_KEYS) {
        var page = kv.range(request.build());
        require(page.getCount() == left && page.getKvsCount() == Math.min(left, PAGE_KEYS)
            && page.getMore() == (left > PAGE_KEYS));
        request.setKey(page.getKvsList().getLast().getKey().concat(ByteString.copyFrom(new byte[1])));
        if (request.getRevision() == 0) {
          request.setRevision(page.getHeader().getRevision());
        }
      }
    });
  }

  private static RangeRequest.Builder allKeys() {
    return RangeRequest.newBuilder()
        .setKey(ByteString.copyFrom(Keys.key(Workloads.SPACE, 0)))
        .setRangeEnd(ByteString.copyFrom(Keys.end(Workloads.SPACE)));
  }

  private static PutRequest put(int number, int valueBytes, RandomGenerator random) {
    var value = new byte[valueBytes];
    random.nextBytes(value);
    return PutRequest.newBuilder()
        .setKey(ByteString.copyFrom(Keys.key(Workloads.SPACE, number))).setValue(ByteString.copyFrom(value)).build();
  }

  private static void require(boolean expected) {
    if (!expected) {
      throw new IllegalStateException("unexpected response");
    }
  }

  /** Runs each client on its own thread and connection. The work gets the client's number. */
  private static void run(String title, Target target, int clients, Duration atMost,
      BiConsumer<KVGrpc.KVBlockingStub, Integer> work) throws IOException, InterruptedException {
    try (var open = target.connect(clients)) {
      var running = IntStream.range(0, clients).mapToObj(client -> Threads.submit(title, () -> {
        work.accept(KVGrpc.newBlockingStub(open.at(client)).withDeadlineAfter(atMost), client);
        return client;
      })).toList();
      for (var client : running) {
        var _ = client.get();
      }
    } catch (ExecutionException failed) {
      throw new IOException(title + ": " + failed.getCause(), failed);
    }
  }
}
