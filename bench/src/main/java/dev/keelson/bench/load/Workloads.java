package dev.keelson.bench.load;

import dev.keelson.bench.measure.Batch;
import dev.keelson.bench.measure.CountedLoad;
import dev.keelson.bench.measure.Target;
import dev.keelson.bench.wire.HttpConnections;
import dev.keelson.bench.wire.Keys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * All workloads, and the data that the servers need for them. Keys have 8 bytes and values 256, as in etcd's own
 * figures.
 */
public final class Workloads {
  public static final int LARGE_BYTES = 64 << 10;
  public static final char SPACE = 'k';
  public static final int PAGE_KEYS = 1_000;
  static final int VALUE_BYTES = 256;

  /** The keys that the workloads read. */
  private static final int KEYS = 1_000;

  /** A multiple of three, so that each member gets as many. */
  private static final int CONNECTIONS = 12;

  /** Gentle: members that have just started, on a busy machine, must not lose their leader over it. */
  private static final int FILLERS = 4;

  private static final Duration FILL_MAX = Duration.ofMinutes(4);
  private static final Duration LARGE_FILL_MAX = Duration.ofHours(1);
  private static final Duration COUNT_MAX = Duration.ofSeconds(30);
  private static final Duration PAGING_MAX = Duration.ofMinutes(10);

  private Workloads() {}

  /** Needs the path of etcd's load program. */
  public static List<Batch> all(Path benchmark) {
    var program = benchmark.toString();
    var put = List.of(program, "put", "--key-size=" + Keys.BYTES, "--val-size=" + VALUE_BYTES, "--sequential-keys",
        "--key-space-size=100000");
    var get = List.of(program, "range", key(0), "--consistency=l");
    return List.of(
        batch("put-1", "puts, 1 client", 1, put, 1_500),
        batch("put-100", "puts, 100 clients", 100, put, 15_000),
        batch("put-1000", "puts, 1,000 clients", 1_000, put, 20_000),
        batch("get-1", "linearizable gets, 1 client", 1, get, 3_000),
        batch("get", "linearizable gets, 100 clients", 100, get, 20_000),
        batch("get-serializable", "serializable gets, 100 clients", 100,
            List.of(program, "range", key(0), "--consistency=s"), 30_000),
        batch("range", "ranges of 1,000 keys, 12 clients", 12, List.of(program, "range", key(0), key(KEYS)), 600),
        new Batch(new CallLoad("txn", "compare-and-puts, 100 clients", 100, CONNECTIONS,
            i -> new CompareAndPutScript(i, random(i))), 15_000),
        new Batch(v2("v2-put", "v2 puts, 100 clients", true), 15_000),
        new Batch(v2("v2-get", "v2 gets, 100 clients", false), 60_000),
        new Batch(watch(1_000), 400));
  }

  /** The key that a fill writes for a number. */
  public static String key(int number) {
    return new String(Keys.key(SPACE, number), StandardCharsets.US_ASCII);
  }

  /** Writes what the workloads expect to find; the error names the peer. */
  public static void fill(String peer, Target target) throws IOException, InterruptedException {
    fill(peer, target, 0, KEYS);
  }

  /** Writes the keys with numbers from {@code from} up to {@code to}, which is excluded. */
  public static void fill(String peer, Target target, int from, int to) throws IOException, InterruptedException {
    var place = new AtomicInteger(from);
    new CallLoad("fill", "filling " + peer, FILLERS, FILLERS, i -> new FillScript(to, place, random(from + i)))
        .runOut(target, FILL_MAX);
  }

  /** Writes {@code keys} values of {@link #LARGE_BYTES} that depend on the seed, under the keys of a fill. */
  public static void fillLarge(String peer, Target target, int keys, int seed)
      throws IOException, InterruptedException {
    var place = new AtomicInteger();
    new CallLoad("fill", "filling " + peer, FILLERS, FILLERS, i -> new LargeScript(keys, place, random(seed + i)))
        .runOut(target, LARGE_FILL_MAX);
  }

  /** Fails unless all keys of a fill exist. */
  public static void count(String peer, Target target, int keys) throws IOException, InterruptedException {
    new CallLoad("count", "counting the keys of " + peer, 1, 1, i -> new CountScript(keys)).runOut(target, COUNT_MAX);
  }

  /** Reads all keys of a fill, in pages of {@link #PAGE_KEYS}. */
  public static void page(String peer, Target target, int keys) throws IOException, InterruptedException {
    new CallLoad("paging", "paging through " + peer, 1, 1, i -> new PagingScript(keys)).runOut(target, PAGING_MAX);
  }

  public static CountedLoad watch(int watchers) {
    return new WatchFanOut("watch", "events, %,d watchers".formatted(watchers), watchers, CONNECTIONS);
  }

  private static Batch batch(String name, String title, int clients, List<String> command, int requests) {
    return new Batch(new BenchmarkLoad(name, title, clients, command, requests), requests);
  }

  private static CountedLoad v2(String name, String title, boolean writes) {
    return new HttpLoad(name, title, 100, HttpConnections::plain, i -> new V2Script(i, writes, random(i)));
  }

  private static SplittableRandom random(int seed) {
    return new SplittableRandom(seed);
  }
}
