package dev.keelson.bench.load;

import dev.keelson.bench.measure.Batch;
import dev.keelson.bench.measure.CountedLoad;
import dev.keelson.bench.wire.Keys;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** All workloads of the store. Keys have 8 bytes and values 256, as in etcd's own benchmarks. */
public final class Workloads {
  public static final char SPACE = 'k';
  static final int VALUE_BYTES = 256;

  /** The keys that the workloads read. */
  static final int KEYS = 1_000;

  /** A multiple of three, so that each member gets the same number. */
  private static final int CONNECTIONS = 12;

  private Workloads() {}

  /** Returns all workloads. {@code benchmark} is the path of etcd's load program. */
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
        new Batch(watch(1_000), 400));
  }

  /** The key that a fill writes for a number. */
  public static String key(int number) {
    return new String(Keys.key(SPACE, number), StandardCharsets.US_ASCII);
  }

  public static CountedLoad watch(int watchers) {
    return new WatchFanOut("watch", "events, %,d watchers".formatted(watchers), watchers, CONNECTIONS);
  }

  private static Batch batch(String name, String title, int clients, List<String> command, int requests) {
    return new Batch(new BenchmarkLoad(name, title, clients, command, requests), requests);
  }
}
