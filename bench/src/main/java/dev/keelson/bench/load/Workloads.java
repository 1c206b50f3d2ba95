package dev.keelson.bench.load;

import dev.keelson.bench.measure.Target;
import dev.keelson.bench.measure.Workload;
import dev.keelson.bench.wire.HttpConnections;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * All workloads, and the data that the servers need for them. Keys have 8 bytes and values 256, as in etcd's own
 * figures.
 */
public final class Workloads {
  public static final int LARGE_BYTES = 64 << 10;
  public static final char SPACE = 'k';
  static final int VALUE_BYTES = 256;

  /** How many keys the workloads read and overwrite. */
  static final int KEYS = 100_000;

  private static final int RANGE_ROWS = 1_000;
  private static final double WRITE_SHARE = 0.1;

  /** Multiples of three, so that each member gets as many. */
  private static final int CONNECTIONS_FEW = 12;

  private static final int CONNECTIONS_MANY = 99;

  /** Gentle: members that have just started, on a busy machine, must not lose their leader over it. */
  private static final int FILLERS = 4;

  private static final Duration FILL_MAX = Duration.ofMinutes(4);
  private static final Duration LARGE_FILL_MAX = Duration.ofHours(1);
  private static final Duration COUNT_MAX = Duration.ofSeconds(30);

  private Workloads() {}

  public static List<Workload> all() {
    return Stream.concat(puts().stream(), others().stream()).toList();
  }

  /** These need no data. */
  public static List<Workload> puts() {
    return List.of(
        put("put-1", "put, 1 client", 1, 3),
        put("put-100", "put, 100 clients", 100, CONNECTIONS_FEW),
        put("put-1000", "put, 1,000 clients", 1_000, CONNECTIONS_MANY));
  }

  private static List<Workload> others() {
    return List.of(
        new CallLoad("get-1", "linearizable get, 1 client", 1, 3, i -> new GetScript(false, random(i))),
        new CallLoad(
            "get", "linearizable get, 100 clients", 100, CONNECTIONS_FEW, i -> new GetScript(false, random(i))),
        new CallLoad("get-serializable", "serializable get, 100 clients", 100, CONNECTIONS_FEW,
            i -> new GetScript(true, random(i))),
        new CallLoad("range", "range of 1,000, 10 clients", 10, CONNECTIONS_FEW,
            i -> new RangeScript(RANGE_ROWS, random(i))),
        new CallLoad("txn", "compare-and-put, 100 clients", 100, CONNECTIONS_FEW,
            i -> new CompareAndPutScript(i, random(i))),
        new CallLoad("mixed", "90 % get, 10 % put, 100 clients", 100, CONNECTIONS_FEW, Workloads::mixed),
        v2("v2-put", "v2 put, 100 connections", true),
        v2("v2-get", "v2 get, 100 connections", false),
        watch(1_000));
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

  public static Workload watch(int watchers) {
    return new WatchFanOut("watch", "watch, %,d watchers".formatted(watchers), watchers, CONNECTIONS_FEW);
  }

  private static Workload put(String name, String title, int clients, int connections) {
    return new CallLoad(name, title, clients, connections, i -> new PutScript(random(i)));
  }

  private static Script mixed(int caller) {
    return new MixedScript(new GetScript(false, random(caller)), new PutScript(random(-caller)), WRITE_SHARE,
        random(~caller));
  }

  private static Workload v2(String name, String title, boolean writes) {
    return new HttpLoad(name, title, 100, HttpConnections::plain, i -> new V2Script(i, writes, random(i)));
  }

  private static SplittableRandom random(int seed) {
    return new SplittableRandom(seed);
  }
}
