package dev.keelson.etcdctl.v3.check;

import com.google.protobuf.ByteString;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.base.worker.Threads;
import dev.keelson.etcdctl.grpc.RpcException;
import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.time.Deadline;
import dev.keelson.etcdctl.v3.client.Client;
import dev.keelson.etcdctl.v3.client.ErrorText;
import dev.keelson.etcdctl.v3.client.Rpcs;
import dev.keelson.etcdctl.v3.session.Session;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;

/** {@code check datascale}: writes many keys at full speed, and prints how much memory the server uses for them. */
final class DatascaleCommand {
  private static final int KEY_BYTES = 512;
  private static final int VALUE_BYTES = 512;
  private static final double MEGABYTE = 1 << 20;

  /** How much to write; the sizes are etcdctl's. */
  private record Load(int keys, int clients) {
    static Load of(String name) {
      return switch (name) {
        case "s", "small" -> new Load(10_000, 50);
        case "m", "medium" -> new Load(100_000, 200);
        case "l", "large" -> new Load(1_000_000, 500);
        case "xl", "xLarge" -> new Load(3_000_000, 1_000);
        default -> throw new Failure(ExitCode.BAD_FEATURE, "unknown load option " + name);
      };
    }
  }

  private DatascaleCommand() {}

  static void run(Session session) throws InterruptedException {
    var load = Load.of(session.arguments().text("load"));
    var client = session.client();
    var keys = new TestKeys(session);
    keys.requireNone("");
    var out = session.terminal().out();
    var memory = new ServerMemory(client.endpoints().getFirst(), session);
    double before = memory.bytes("before");
    out.println("Start data scale check for work load [" + load.keys() + " key-value pairs, "
        + (KEY_BYTES + VALUE_BYTES) + " bytes per key-value, " + load.clients() + " concurrent clients].");
    var errors = write(session, client, load, keys.prefix());
    double after = memory.bytes("after");
    keys.delete();
    if (!errors.isEmpty()) {
      out.println("FAIL: too many errors");
      errors.forEach((text, count) -> out.println("FAIL: ERROR(" + text + ") -> " + count));
      throw Failure.silent(ExitCode.ERROR);
    }
    out.println("PASS: Approximate system memory used : "
        + String.format(Locale.ROOT, "%.2f", (after - before) / MEGABYTE) + " MB.");
  }

  /** Returns the number of occurrences of each error. */
  private static Map<String, Integer> write(Session session, Client client, Load load, ByteString prefix)
      throws InterruptedException {
    var errors = new ConcurrentSkipListMap<String, Integer>();
    var begun = new AtomicInteger();
    var done = new AtomicInteger();
    var writers = new ArrayList<Thread>();
    for (int i = 0; i < load.clients(); i++) {
      writers.add(Threads.start("writer", () -> {
        for (int number = begun.getAndIncrement(); number < load.keys(); number = begun.getAndIncrement()) {
          put(session, client, prefix, number, errors);
          done.incrementAndGet();
        }
      }));
    }
    new Progress(session.terminal(), load.keys()).follow(done);
    for (var writer : writers) {
      writer.join();
    }
    return errors;
  }

  private static void put(
      Session session, Client client, ByteString prefix, int number, Map<String, Integer> errors) {
    var key = ByteBuffer.allocate(KEY_BYTES).putInt(number).array();
    var request = PutRequest.newBuilder().setKey(prefix.concat(ByteString.copyFrom(key)))
        .setValue(ByteString.copyFrom(new byte[VALUE_BYTES])).build();
    try {
      client.callOnce(Rpcs.put(), request, Deadline.never(session.terminal().time()));
    } catch (RpcException refused) {
      errors.merge(ErrorText.of(refused.status()), 1, Integer::sum);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
