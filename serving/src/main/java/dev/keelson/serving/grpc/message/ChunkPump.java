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

    void failed(Throwable why);
  }

  private final Stream stream;
  private final Executor readers;
  private final WireMessage.Chunked message;
  private final Listener listener;
  private long missing;
  private long inFlight;
  private boolean prefixed;
  private boolean producing;
  private boolean over;

  ChunkPump(Stream stream, Executor readers, WireMessage.Chunked message, Listener listener) {
    this.stream = stream;
    this.readers = readers;
    this.message = message;
    this.listener = listener;
    this.missing = message.wireSize();
  }

  /** Creates the next chunk if the client can receive more. */
  void fill() {
    if (producing || over || inFlight >= GrpcLimits.CHUNKS_IN_FLIGHT_BYTES_MAX
        || (inFlight > 0 && stream.isCrowded())) {
      return;
    }
    ByteBuf piece;
    try {
      piece = stream.allocator().buffer(GrpcLimits.CHUNK_BYTES);
    } catch (OutOfMemoryError ofDirectMemory) {
      fail(ofDirectMemory);
      return;
    }
    producing = true;
    if (!prefixed) {
      prefixed = true;
      piece.writeByte(0).writeInt((int) missing);
      missing += GrpcLimits.PREFIX_BYTES;
    }
    execute(piece);
  }

  /** Stops sending and closes the message. */
  void abandon() {
    if (!over) {
      over = true;
      closeUnlessProducing();
    }
  }

  private void execute(ByteBuf piece) {
    try {
      readers.execute(() -> produce(piece));
    } catch (RejectedExecutionException closing) {
      producing = false;
      piece.release();
      fail(closing);
    }
  }

  /** Fills a chunk. Runs on a reader thread. */
  private void produce(ByteBuf piece) {
    Throwable broken = null;
    try {
      message.writeNext(piece);
    } catch (RuntimeException | Error thrown) {
      broken = thrown;
    }
    @Nullable Throwable why = broken;
    try {
      stream.loop().execute(() -> produced(piece, why));
    } catch (RejectedExecutionException _) { // the loop has stopped, and will not touch the message again
      piece.release();
      closeNow(message);
    }
  }

  private void produced(ByteBuf piece, @Nullable Throwable why) {
    producing = false;
    int bytes = piece.readableBytes();
    if (over) {
      piece.release();
      closeUnlessProducing();
    } else if (why != null) {
      piece.release();
      fail(why);
    } else if (bytes == 0 || bytes > missing) {
      piece.release();
      fail(new IllegalStateException("got a chunk of " + bytes + " bytes, but " + missing + " bytes remain"));
    } else {
      send(piece, bytes);
    }
  }

  private void send(ByteBuf piece, int bytes) {
    missing -= bytes;
    inFlight += bytes;
    stream.writeData(piece, false).addListener(written -> {
      inFlight -= bytes;
      listener.wrote(written.isSuccess(), bytes);
      if (written.isSuccess()) {
        fill();
      }
    });
    if (missing > 0) {
      fill();
    } else if (!over) {
      over = true;
      closeUnlessProducing();
      listener.done();
    }
  }

  private void fail(Throwable why) {
    over = true;
    closeUnlessProducing();
    listener.failed(why);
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
    } catch (RuntimeException broken) {
      LOG.error("Failed to close a chunked message", broken);
    }
  }
}
