package dev.keelson.fuzz;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.PeerHttpHandler;
import dev.keelson.raft.proposal.Chunk;
import dev.keelson.raft.proposal.EntryCodec;
import dev.keelson.raft.traffic.PeerTraffic;
import dev.keelson.raft.wire.Method;
import dev.keelson.raft.wire.NettyLoop;
import dev.keelson.raft.wire.Payload;
import dev.keelson.raft.wire.PeerListener;
import io.netty.channel.ChannelHandler;
import java.io.IOException;
import java.io.UTFDataFormatException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The input is what arrives on the peer port, and also the payload of each type of frame that has its own format. */
final class PeerTarget implements FuzzTarget {
  private static final int PAYLOAD_BYTES_MAX = 1 << 20;

  /** Only listening needs it, so its thread never starts. */
  private static final NettyLoop LOOP = NettyLoop.start("unused", _ -> { });

  @Override
  public void check(byte[] input) throws Exception {
    assertEquals(requests(input, Math.max(1, input.length)), requests(input, MemoryConnection.smallReads(input)));
    try {
      var frame = Internals.callStatic("raft.checkpoint.Frame", "of", (Object) input);
      assertEquals(frame, Internals.callStatic("raft.checkpoint.Frame", "of", Internals.call(frame, "toBytes")));
    } catch (IllegalArgumentException invalid) {
      assertNotNull(invalid.getMessage());
    }
    checkInventory(input);
    checkChunk(input);
  }

  private static void checkInventory(byte[] input) throws Exception {
    Object inventory;
    try {
      inventory = Internals.callStatic("raft.checkpoint.Inventory", "of", (Object) input);
    } catch (IOException _) {
      return; // The error for an invalid inventory.
    }
    try {
      var bytes = Internals.call(inventory, "toBytes");
      assertEquals(inventory, Internals.callStatic("raft.checkpoint.Inventory", "of", bytes));
    } catch (UncheckedIOException tooLong) {
      // Modified UTF-8 reads a NUL from one byte and writes it as two, so such a name can outgrow its 65,535 bytes.
      // A member writes only the names of its own files, which have no NUL.
      assertInstanceOf(UTFDataFormatException.class, tooLong.getCause());
      var names = ((Map<?, ?>) Internals.call(inventory, "checksums")).keySet();
      assertTrue(names.stream().anyMatch(name -> name.toString().contains("\0")), tooLong::toString);
    }
  }

  /** A chunk that the leader accepts goes into the log, so every member must be able to read it there. */
  private static void checkChunk(byte[] input) {
    Chunk chunk;
    try {
      chunk = Chunk.of(input);
    } catch (IllegalArgumentException invalid) {
      assertNotNull(invalid.getMessage());
      return;
    }
    assertArrayEquals(input, chunk.toBytes());
    var entry = ByteBuffer.allocate(1 + chunk.proposals().size()).put((byte) 1).put(chunk.proposals().array()).array();
    var ids = new ArrayList<Long>();
    EntryCodec.read(entry, (_, id, _, _) -> ids.add(id));
    assertEquals(chunk.count(), ids.size());
  }

  /** The requests that reach their handlers, with the pipeline that PeerListener builds for a connection. */
  private static List<String> requests(byte[] input, int readBytes) throws Exception {
    var requests = new ArrayList<String>();
    var listener =
        new PeerListener(LOOP, 1, 2, PAYLOAD_BYTES_MAX, PeerListener.Admission.ALL, new PeerTraffic(() -> 0));
    for (var method : List.of(Method.APPEND, Method.FORWARD, Method.PROBE)) {
      listener.on(method, request -> {
        requests.add(method + " " + HexFormat.of().formatHex(request));
        return CompletableFuture.completedFuture(Payload.of(request));
      });
    }
    var connection = new MemoryConnection();
    Supplier<PeerHttpHandler> pages = () -> PeerHttpHandler.NONE;
    connection.channel.pipeline()
        .addLast((ChannelHandler) Internals.create("raft.wire.PeerHttpDecoder", pages,
            Internals.field(listener, "tlsMismatchLog")))
        .addLast("greeting", (ChannelHandler) Internals.callStatic("raft.wire.Frame", "decoder", 4 * Long.BYTES))
        .addLast((ChannelHandler) Internals.create("raft.wire.PeerListener$IncomingConnection", listener));
    connection.exchange(input, readBytes);
    return requests;
  }
}
