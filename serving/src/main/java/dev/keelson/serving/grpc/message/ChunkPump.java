package dev.keelson.serving.grpc.message;

import dev.keelson.serving.http.h2.Stream;
import io.netty.buffer.ByteBuf;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one large message in chunks. A reader thread produces one chunk at a time, and only while few are unsent. The
 * event loop owns all state; it lends the message and a buffer to the reader, which posts them back.
 */
final class ChunkPump {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkPump.class);

  interface Listener {
    void wrote(boolean written, long bytes);

    /** The last chunk has been written. */
    void done();

    void failed(Throwable cause);
  }

  private final Stream stream;
  private final Executor readers;
  private final WireMessage.Chunked message;
  private final Listener listener;
  private long remainingBytes;
  private long inFlight;
  private boolean prefixed;
  private boolean producing;
  private boolean finished;

  ChunkPump(Stream stream, Executor readers, WireMessage.Chunked message, Listener listener) {
    this.stream = stream;
    this.readers = readers;
    this.message = message;
    this.listener = listener;
    this.remainingBytes = message.wireSize();
  }

  /** Creates the next chunk if the client can receive more. */
  void fill() {
    if (producing || finished || inFlight >= GrpcLimits.CHUNKS_IN_FLIGHT_BYTES_MAX
        || (inFlight > 0 && stream.isUnderPressure())) {
      return;
    }
    ByteBuf chunk;
    try {
      chunk = stream.allocator().buffer(GrpcLimits.CHUNK_BYTES);
    } catch (OutOfMemoryError ofDirectMemory) {
      fail(ofDirectMemory);
      return;
    }
    producing = true;
    if (!prefixed) {
      prefixed = true;
      chunk.writeByte(0).writeInt((int) remainingBytes);
      remainingBytes += GrpcLimits.PREFIX_BYTES;
    }
    execute(chunk);
  }

  /** Stops sending and closes the message. */
  void abandon() {
    if (!finished) {
      finished = true;
      closeUnlessProducing();
    }
  }

  private void execute(ByteBuf chunk) {
    try {
      readers.execute(() -> produce(chunk));
    } catch (RejectedExecutionException closing) {
      producing = false;
      chunk.release();
      fail(closing);
    }
  }

  /** Fills a chunk. Runs on a reader thread. */
  private void produce(ByteBuf chunk) {
    Throwable failure = null;
    try {
      message.writeNext(chunk);
    } catch (RuntimeException | Error thrown) {
      failure = thrown;
    }
    @Nullable Throwable cause = failure;
    try {
      stream.loop().execute(() -> produced(chunk, cause));
    } catch (RejectedExecutionException _) { // the loop has stopped, and will not touch the message again
      chunk.release();
      closeNow(message);
    }
  }

  private void produced(ByteBuf chunk, @Nullable Throwable cause) {
    producing = false;
    int bytes = chunk.readableBytes();
    if (finished) {
      chunk.release();
      closeUnlessProducing();
    } else if (cause != null) {
      chunk.release();
      fail(cause);
    } else if (bytes == 0 || bytes > remainingBytes) {
      chunk.release();
      fail(new IllegalStateException("got a chunk of " + bytes + " bytes, but " + remainingBytes + " bytes remain"));
    } else {
      send(chunk, bytes);
    }
  }

  private void send(ByteBuf chunk, int bytes) {
    remainingBytes -= bytes;
    inFlight += bytes;
    stream.writeData(chunk, false).addListener(written -> {
      inFlight -= bytes;
      listener.wrote(written.isSuccess(), bytes);
      if (written.isSuccess()) {
        fill();
      }
    });
    if (remainingBytes > 0) {
      fill();
    } else if (!finished) {
      finished = true;
      closeUnlessProducing();
      listener.done();
    }
  }

  private void fail(Throwable cause) {
    finished = true;
    closeUnlessProducing();
    listener.failed(cause);
  }

  private void closeUnlessProducing() {
    if (!producing) {
      close(message, readers);
    }
  }

  /** Closing may block on disk, so a reader thread does it, unless the executor has shut down. */
  static void close(WireMessage.Chunked message, Executor readers) {
    try {
      readers.execute(() -> closeNow(message));
    } catch (RejectedExecutionException _) {
      closeNow(message);
    }
  }

  private static void closeNow(WireMessage.Chunked message) {
    try {
      message.close();
    } catch (RuntimeException failure) {
      LOG.error("Failed to close a chunked message", failure);
    }
  }
}
