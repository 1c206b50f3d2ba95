package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.serving.http.ResponseStream;
import io.netty.buffer.Unpooled;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a response that is too large for memory, reading a chunk when the previous one has been sent. Reader threads
 * use it under its lock, as does the connection's event loop, which closes the message after a disconnect.
 */
final class ChunkedResponse {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkedResponse.class);

  private final WireMessage.Chunked message;
  private final IncrementalJson json;
  private final ResponseStream client;
  private final Executor readers;
  private final AtomicBoolean disconnected = new AtomicBoolean();
  private long remainingBytes;
  private boolean closed;

  ChunkedResponse(WireMessage.Chunked message, Descriptor type, ResponseStream client, Executor readers) {
    this.message = message;
    this.json = new IncrementalJson(type);
    this.client = client;
    this.readers = readers;
    this.remainingBytes = message.wireSize();
  }

  void start() {
    client.onDisconnect(() -> {
      disconnected.set(true);
      next();
    });
    next();
  }

  private void next() {
    try {
      readers.execute(this::read);
    } catch (RuntimeException refused) { // the queue is full, or this member is stopping
      LOG.debug("closing a streamed response early", refused);
      close();
      client.end();
    }
  }

  private synchronized void read() {
    if (closed) {
      return;
    }
    if (disconnected.get()) {
      close();
      return;
    }
    try {
      var chunk = Unpooled.buffer();
      message.writeNext(chunk);
      remainingBytes -= chunk.readableBytes();
      byte[] text = json.add(chunk.array(), chunk.readableBytes(), remainingBytes <= 0);
      if (remainingBytes > 0) {
        client.write(text, this::next);
        return;
      }
      client.write(text, () -> {});
    } catch (RuntimeException broken) {
      LOG.error("failed to complete a streamed response", broken);
    }
    close();
    client.end();
  }

  private synchronized void close() {
    if (!closed) {
      closed = true;
      message.close();
    }
  }
}
