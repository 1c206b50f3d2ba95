package dev.keelson.api.etcd.offline;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.keelson.api.etcd.backup.KeyDatabase;
import dev.keelson.base.GoJson;
import dev.keelson.base.worker.Threads;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.KeyValue;
import dev.keelson.store.v2.TreeNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Instant;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Runs the program of {@code etcdctl migrate --transformer}. The program reads v2 nodes as JSON objects, and writes
 * {@code mvccpb.KeyValue} messages, each after its length in eight little-endian bytes.
 */
record Transformer(String program) {
  private static final int MESSAGE_BYTES_MAX = 16 << 20;

  @FunctionalInterface
  interface Nodes {
    void forEach(V2Migration.NodeConsumer consumer) throws IOException;
  }

  void run(Nodes nodes, KeyDatabase database) throws IOException {
    Process process = new ProcessBuilder(program).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    var feeding = new FutureTask<>(() -> {
      try (OutputStream in = process.getOutputStream()) {
        nodes.forEach(node -> in.write(json(node)));
      }
      return true;
    });
    Threads.startPlatform("transformer-input", feeding);
    try (InputStream out = process.getInputStream()) {
      for (byte[] head = out.readNBytes(Long.BYTES); head.length > 0; head = out.readNBytes(Long.BYTES)) {
        database.add(read(head, out));
      }
      if (process.waitFor() != 0) {
        throw failure("exit status " + process.exitValue());
      }
      feeding.get();
    } catch (ExecutionException unread) {
      throw failure("it did not read all nodes: " + unread.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } finally {
      process.destroyForcibly();
    }
  }

  private KeyValue read(byte[] head, InputStream out) throws IOException {
    long length = head.length < Long.BYTES ? -1 : ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN).getLong();
    byte[] message = length < 0 || length > MESSAGE_BYTES_MAX ? new byte[0] : out.readNBytes((int) length);
    if (message.length != length) {
      throw failure("its output is not a length of eight little-endian bytes followed by a message of that length");
    }
    try {
      var kv = dev.keelson.api.proto.mvcc.KeyValue.parseFrom(message);
      if (kv.getKey().isEmpty() || kv.getModRevision() < 2 || kv.getLease() != 0) {
        throw failure("each of its messages needs a key, a mod_revision above 1, and no lease");
      }
      return KeyValue.of(Bytes.wrap(kv.getKey().toByteArray()), kv.getCreateRevision(), kv.getModRevision(),
          kv.getVersion(), Bytes.wrap(kv.getValue().toByteArray()), 0);
    } catch (InvalidProtocolBufferException malformed) {
      throw failure("its output is not an mvccpb.KeyValue: " + malformed.getMessage());
    }
  }

  private IOException failure(String cause) {
    return new IOException("transformer " + program + " failed, and nothing was migrated: " + cause);
  }

  private static byte[] json(TreeNode node) {
    var json = new GoJson().openObject().name("key").text(node.path().text().array());
    if (node.dir()) {
      json.name("dir").bool(true);
    } else {
      json.name("value").text(node.value().orElseThrow().array());
    }
    if (!node.lifetime().isPermanent()) {
      json.name("expiration").text(Instant.ofEpochSecond(0, node.lifetime().expirationNanos()).toString());
      json.name("ttl").number(node.lifetime().ttlSeconds());
    }
    if (!node.path().isRoot()) {
      json.name("modifiedIndex").unsigned(node.modifiedIndex()).name("createdIndex").unsigned(node.createdIndex());
    }
    return json.closeObject().bytes();
  }
}
