package dev.keelson.acceptance.crowd;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.wire.WatchStream;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.KVGrpc;
import dev.keelson.api.proto.etcd.LeaseGrantRequest;
import dev.keelson.api.proto.etcd.LeaseLeasesRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.RangeResponse;
import dev.keelson.api.proto.etcd.WatchCreateRequest;
import dev.keelson.api.proto.etcd.WatchGrpc;
import dev.keelson.api.proto.etcd.WatchRequest;
import dev.keelson.api.proto.etcd.WatchResponse;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Clients who are many, or ask for much. They stay until they are closed. */
abstract sealed class Crowd implements AutoCloseable {
  /** Ends a test that would never end; no machine needs so long. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private static final int VALUES = 320;
  private static final int VALUE_BYTES = 64 << 10;
  private static final ByteString LARGE = ByteString.copyFromUtf8("large/");
  private static final ByteString LARGE_END = ByteString.copyFromUtf8("large0");

  private final List<AutoCloseable> present = new ArrayList<>();

  /** Before anybody else is there. */
  void prepare(Member member) throws Exception {}

  /** Returns when all that was asked for is there, or waits for its client. */
  abstract void press(Member member) throws Exception;

  final <T extends AutoCloseable> T keep(T part) {
    present.add(part);
    return part;
  }

  @Override
  public final void close() {
    for (var part : present) {
      try {
        part.close();
      } catch (Exception broken) {
        throw new IllegalStateException("cannot close " + part, broken);
      }
    }
  }

  private static void await(CountDownLatch all) throws InterruptedException {
    if (!all.await(LIMIT.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError(all.getCount() + " have not got what they asked for");
    }
  }

  /** Does it so often, with fifty callers at a time. */
  private static void each(int count, LongConsumer call) throws Exception {
    try (var callers = Executors.newFixedThreadPool(50)) {
      var calls = IntStream.range(0, count).mapToObj(i -> callers.submit(() -> call.accept(i))).toList();
      for (var done : calls) {
        done.get();
      }
    }
  }

  /** Twenty megabytes under one prefix. */
  private static void writeLargeValues(Member member) throws Exception {
    try (var wire = Wire.to(member, LIMIT)) {
      each(VALUES, i -> {
        var value = new byte[VALUE_BYTES];
        new SplittableRandom(i).nextBytes(value);
        wire.kv().put(PutRequest.newBuilder().setKey(key("large/", i)).setValue(ByteString.copyFrom(value)).build());
      });
    }
  }

  private static ByteString key(String prefix, long number) {
    return ByteString.copyFromUtf8(prefix + "%06d".formatted(number));
  }

  /** Of HTTP/2, opened and idle. */
  static final class Connections extends Crowd {
    private static final byte[] HELLO =
        "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(StandardCharsets.ISO_8859_1);
    private static final int FRAME_HEAD_BYTES = 9;
    private static final int SETTINGS = 4;

    private final int count;

    Connections(int count) {
      this.count = count;
    }

    @Override
    void press(Member member) throws IOException {
      for (int i = 0; i < count; i++) {
        var socket = keep(new Socket(member.address(), member.clientPort()));
        socket.getOutputStream().write(HELLO);
        var head = new byte[FRAME_HEAD_BYTES];
        new DataInputStream(socket.getInputStream()).readFully(head);
        if (head[3] != SETTINGS) {
          throw new AssertionError("connection " + i + " was not welcome");
        }
      }
    }

    @Override
    public String toString() {
      return count + " connections";
    }
  }

  /** Each of a key of its own, on ten streams. */
  static final class Watches extends Crowd {
    private static final int STREAMS = 10;

    private final int count;

    Watches(int count) {
      this.count = count;
    }

    @Override
    void press(Member member) {
      var wire = keep(Wire.to(member, LIMIT));
      var streams = IntStream.range(0, STREAMS).mapToObj(_ -> keep(wire.watch())).toList();
      for (int i = 0; i < count; i++) {
        streams.get(i % STREAMS).create(WatchCreateRequest.newBuilder().setKey(key("watched/", i)).build());
      }
      Await.until(count + " watches are there", LIMIT, () -> "",
          () -> answers(streams, WatchResponse::getCreated) == count);
      for (int i = 0; i < count; i += count / 100) {
        wire.kv().put(PutRequest.newBuilder().setKey(key("watched/", i)).build());
      }
      Await.until("each hears of its key", LIMIT, () -> "",
          () -> answers(streams, answer -> answer.getEventsCount() == 1) == 100);
    }

    private static long answers(List<WatchStream> streams, Predicate<WatchResponse> wanted) {
      return streams.stream().flatMap(stream -> stream.responses().stream()).filter(wanted).count();
    }

    @Override
    public String toString() {
      return count + " watches";
    }
  }

  /** Ask for everything at once. */
  static final class Readers extends Crowd {
    private final int count;
    private final boolean read;

    /** @param read whether they take what they asked for */
    Readers(int count, boolean read) {
      this.count = count;
      this.read = read;
    }

    @Override
    void prepare(Member member) throws Exception {
      writeLargeValues(member);
    }

    @Override
    void press(Member member) throws Exception {
      var all = RangeRequest.newBuilder().setKey(LARGE).setRangeEnd(LARGE_END).build();
      var answered = new CountDownLatch(count);
      for (int i = 0; i < count; i++) {
        var wire = keep(Wire.to(member, LIMIT));
        ClientCall<RangeRequest, RangeResponse> call =
            wire.channel().newCall(KVGrpc.getRangeMethod(), CallOptions.DEFAULT);
        call.start(new ClientCall.Listener<>() {
          @Override
          public void onHeaders(Metadata headers) {
            if (!read) {
              answered.countDown();
            }
          }

          @Override
          public void onMessage(RangeResponse response) {
            if (response.getKvsCount() == VALUES) {
              answered.countDown();
            }
          }
        }, new Metadata());
        call.sendMessage(all);
        call.halfClose();
        if (read) {
          call.request(2);
        }
      }
      await(answered);
    }

    @Override
    public String toString() {
      return count + (read ? " readers of everything" : " readers who do not read");
    }
  }

  /** Take no event until everything has been written, and then all of them. */
  static final class SlowWatchers extends Crowd {
    private final int count;

    SlowWatchers(int count) {
      this.count = count;
    }

    @Override
    void press(Member member) throws Exception {
      var complete = Stream.generate(CompletableFuture<Void>::new).limit(count).toList();
      var calls = complete.stream().map(each -> watch(member, each)).toList();
      writeLargeValues(member);
      for (var call : calls) {
        call.request(VALUES + 1); // each has one event at least, and the first says that there is a watch
      }
      for (var each : complete) {
        each.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
      }
    }

    private ClientCall<WatchRequest, WatchResponse> watch(Member member, CompletableFuture<Void> complete) {
      ClientCall<WatchRequest, WatchResponse> call =
          keep(Wire.to(member, LIMIT)).channel().newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
      call.start(new ClientCall.Listener<>() {
        private int events;

        @Override
        public void onMessage(WatchResponse response) {
          events += response.getEventsCount();
          if (response.getEventsCount() > 0 && events == VALUES) {
            complete.complete(null);
          }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
          complete.completeExceptionally(status.asException());
        }
      }, new Metadata());
      call.sendMessage(WatchRequest.newBuilder().setCreateRequest(
          WatchCreateRequest.newBuilder().setKey(LARGE).setRangeEnd(LARGE_END).setStartRevision(1)).build());
      return call;
    }

    @Override
    public String toString() {
      return count + " watchers who do not read for a while";
    }
  }

  /** End in the same moment, each with a key. */
  static final class Leases extends Crowd {
    private final int count;

    Leases(int count) {
      this.count = count;
    }

    /** Whoever comes to lead gives all of them their full time again. */
    @Override
    void prepare(Member member) throws Exception {
      try (var wire = Wire.to(member, LIMIT)) {
        int seconds = 20 + count / 2_000; // longer than one of the calls takes on a busy machine
        each(count, i -> {
          wire.lease().leaseGrant(LeaseGrantRequest.newBuilder().setID(i + 1).setTTL(seconds).build());
          wire.kv().put(PutRequest.newBuilder().setKey(key("leased/", i)).setLease(i + 1).build());
        });
      }
      member.kill();
      member.restart();
    }

    @Override
    void press(Member member) {
      var wire = keep(Wire.to(member, LIMIT));
      var keys = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("leased/"))
          .setRangeEnd(ByteString.copyFromUtf8("leased0")).setCountOnly(true).build();
      Await.until("all leases have ended", LIMIT, () -> "", () -> wire.kv().range(keys).getCount() == 0
          && wire.lease().leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesCount() == 0);
    }

    @Override
    public String toString() {
      return count + " leases that end together";
    }
  }
}
