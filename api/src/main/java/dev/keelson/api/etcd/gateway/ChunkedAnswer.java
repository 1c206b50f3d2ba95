package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import dev.keelson.serving.grpc.message.WireMessage;
import dev.keelson.serving.http.AnswerStream;
import io.netty.buffer.Unpooled;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams a response that is too large for memory, reading a chunk when the previous one has been sent. Reader threads
 * use it under its lock, as does the connection's event loop, which closes the message after a disconnect.
 */
final class ChunkedAnswer {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkedAnswer.class);

  private final WireMessage.Chunked message;
  private final JsonPieces json;
  private final AnswerStream client;
  private final Executor readers;
  private final AtomicBoolean disconnected = new AtomicBoolean();
  private long missing;
  private boolean closed;

  ChunkedAnswer(WireMessage.Chunked message, Descriptor type, AnswerStream client, Executor readers) {
    this.message = message;
    this.json = new JsonPieces(type);
    this.client = client;
    this.readers = readers;
    this.missing = message.wireSize();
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
      var piece = Unpooled.buffer();
      message.writeNext(piece);
      missing -= piece.readableBytes();
      byte[] text = json.add(piece.array(), piece.readableBytes(), missing <= 0);
      if (missing > 0) {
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
