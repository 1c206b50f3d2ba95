package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.CompactionRequest;
import dev.keelson.api.proto.etcd.DeleteRangeRequest;
import dev.keelson.api.proto.etcd.MemberAddRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.PutRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.SnapshotRequest;
import io.grpc.StatusRuntimeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * How long it takes with much data, and how much memory. Prints both for each step; fails when memory grows with the
 * data. {@code -Dkeelson.state.megabytes} says how much there is with {@code --soak}.
 */
@Tag("store")
final class LargeStateIT {
  private static final int VALUE_BYTES = 64 << 10;
  private static final int WRITERS = 16;
  private static final long DELETED_BYTES = 400L << 20;

  /** The heap, network memory, RocksDB's caches and code; not the data. */
  private static final long RESIDENT_BYTES_MAX = 560L << 20;

  /** Others need the disk as well. */
  private static final long FREE_BYTES_MIN = 10L << 30;

  /** Two members, and what RocksDB rewrites meanwhile. */
  private static final int COPIES = 3;

  /** Ends a test that would never end. */
  private static final Duration LIMIT = Duration.ofHours(1);

  private static final ByteString PREFIX = ByteString.copyFromUtf8("large/");
  private static final ByteString PREFIX_END = ByteString.copyFromUtf8("large0");

  private static final Pattern GENERATION = Pattern.compile("^ *(?:DefNew|Tenured) +total (\\d+)K");

  /** One thing to be measured. */
  private interface Step {
    void run() throws Exception;
  }

  @Test
  void memory_does_not_grow_with_the_data() throws Exception {
    fillAndOperate(600L << 20);
  }

  @Tag("soak")
  @Test
  void memory_does_not_grow_with_gigabytes_of_data() throws Exception {
    fillAndOperate(Long.getLong("keelson.state.megabytes", 5_000) << 20);
  }

  private static void fillAndOperate(long bytes) throws Exception {
    try (var cluster = Cluster.start(
        Program.underTest().asInstalled(), 1, "--quota-backend-bytes=" + (bytes * 3 + (1L << 30)))) {
      long free = Files.getFileStore(cluster.home()).getUsableSpace();
      assumeTrue(free - COPIES * bytes > FREE_BYTES_MIN, () -> "too little room on the disk: " + (free >> 30) + " GB");
      var member = cluster.member(0);
      int keys = (int) (bytes / VALUE_BYTES);
      measure("to write " + (bytes >> 20) + " MB", member, () -> write(member, keys, 0));
      measure("to write a tenth of it again", member, () -> write(member, keys / 10, keys));
      measure("from kill -9 to the first answer", member, () -> {
        member.kill();
        member.restart();
        assertEquals(keys, count(member, false));
      });
      measure("to forget all older revisions", member, () -> compact(member));
      measure("to take a snapshot", member, () -> backup(member, bytes));
      var load = new AtomicBoolean(true);
      var second = cluster.newcomer();
      var writing = CompletableFuture.runAsync(() -> keepWriting(cluster, load));
      try {
        measure("until a new member has everything, under load", second, () -> join(cluster, second, keys));
      } finally {
        load.set(false);
        writing.join();
      }
      measure("(the one that sent it)", member, () -> { });
      measure("to delete " + (DELETED_BYTES >> 20) + " MB at once", member, () -> delete(member));
    }
  }

  private static void measure(String what, Member member, Step step) throws Exception {
    long began = System.nanoTime();
    step.run();
    double seconds = (System.nanoTime() - began) / 1e9;
    long peak = member.running().residentBytesMax();
    System.out.printf("large state: %.1f s, then %d MB of memory, %d MB of them heap, %d MB at most so far: %s%n",
        seconds, member.running().residentBytes() >> 20, heapBytes(member) >> 20, peak >> 20, what);
    assertTrue(peak < RESIDENT_BYTES_MAX, () -> what + ": " + peak + " bytes\n" + member.log());
  }

  /** What Java's heap has of the machine's memory; 0 for an etcd that is not Java. */
  private static long heapBytes(Member member) throws Exception {
    var jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    var asked = new ProcessBuilder(jcmd, Long.toString(member.running().pid()), "GC.heap_info").start();
    try (var lines = asked.inputReader()) {
      return lines.lines().map(GENERATION::matcher).filter(Matcher::find)
          .mapToLong(generation -> Long.parseLong(generation.group(1)) << 10).sum();
    }
  }

  /** Random values: others would be compressed to nothing. */
  private static void write(Member member, int keys, long seed) throws Exception {
    try (var wire = Wire.to(member, LIMIT); var writers = Executors.newFixedThreadPool(WRITERS)) {
      var next = new AtomicLong();
      var running = new ArrayList<Future<?>>();
      for (int i = 0; i < WRITERS; i++) {
        running.add(writers.submit(() -> {
          for (long key = next.getAndIncrement(); key < keys; key = next.getAndIncrement()) {
            var value = new byte[VALUE_BYTES];
            new SplittableRandom(seed + key).nextBytes(value);
            wire.kv().put(PutRequest.newBuilder().setKey(key(key)).setValue(ByteString.copyFrom(value)).build());
          }
        }));
      }
      for (var writer : running) {
        writer.get();
      }
    }
  }

  private static ByteString key(long number) {
    return PREFIX.concat(ByteString.copyFromUtf8("%08d".formatted(number)));
  }

  /** On a slow disk the request may time out; the deletion is done all the same. */
  private static void delete(Member member) {
    long keys = DELETED_BYTES / VALUE_BYTES;
    long left = count(member, false) - keys;
    Await.until("the keys are gone", LIMIT, member::log, () -> {
      try (var wire = Wire.to(member, LIMIT)) {
        wire.kv().deleteRange(DeleteRangeRequest.newBuilder().setKey(key(0)).setRangeEnd(key(keys)).build());
        return true;
      }
    });
    assertEquals(left, count(member, false));
  }

  private static void keepWriting(Cluster cluster, AtomicBoolean until) {
    try (var wire = Wire.to(cluster.member(0), LIMIT)) {
      while (until.get()) {
        wire.kv().put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("load"))
            .setValue(ByteString.copyFrom(new byte[VALUE_BYTES])).build());
      }
    } catch (StatusRuntimeException failed) {
      System.out.println(cluster.logs()); // they say why
      throw failed;
    }
  }

  private static long count(Member member, boolean serializable) {
    try (var wire = Wire.to(member, LIMIT)) {
      return wire.kv().range(RangeRequest.newBuilder().setKey(PREFIX).setRangeEnd(PREFIX_END).setCountOnly(true)
          .setSerializable(serializable).build()).getCount();
    }
  }

  private static void compact(Member member) {
    try (var wire = Wire.to(member, LIMIT)) {
      long now = wire.kv().range(RangeRequest.newBuilder().setKey(PREFIX).build()).getHeader().getRevision();
      wire.kv().compact(CompactionRequest.newBuilder().setRevision(now).setPhysical(true).build());
    }
  }

  private static void backup(Member member, long bytes) {
    try (var wire = Wire.to(member, LIMIT)) {
      long received = 0;
      for (var parts = wire.maintenance().snapshot(SnapshotRequest.getDefaultInstance()); parts.hasNext();) {
        received += parts.next().getBlob().size();
      }
      assertTrue(received > bytes, "a snapshot of " + received + " bytes");
    }
  }

  private static void join(Cluster cluster, Member second, int keys) {
    Await.until("the cluster takes a member", LIMIT, cluster::logs, () -> {
      try (var wire = Wire.to(cluster.member(0))) {
        // It may be there already, and only the answer got lost.
        if (wire.cluster().memberList(MemberListRequest.getDefaultInstance()).getMembersCount() == 1) {
          wire.cluster().memberAdd(MemberAddRequest.newBuilder().addPeerURLs(second.peerUrl()).build());
        }
        return true;
      }
    });
    second.start();
    Await.until("it has everything", LIMIT, cluster::logs, () -> count(second, true) == keys);
  }
}
