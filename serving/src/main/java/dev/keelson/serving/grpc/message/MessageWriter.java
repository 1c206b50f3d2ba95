package dev.keelson.serving.grpc.message;

import dev.keelson.serving.http.h2.Stream;
import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Writes a call's messages and trailers in order, even if a chunked message takes long. Only the connection's event
 * loop uses it.
 *
 * <p>Messages that wait here behind a chunked message count as unsent, and the sender stops when there are too many.
 */
public final class MessageWriter {
  public interface Listener {
    /** Reports bytes that were written to the socket, including prefixes. */
    void sent(long bytes);

    /** Reports that a write has failed, possibly before the stream is reported as closed. */
    void writeFailed();

    /** Reports that a message could not be produced. Nothing more will be written. */
    void failed(Throwable cause);
  }

  private final Stream stream;
  private final Executor readers;
  private final Listener listener;
  private final Queue<WireMessage> waiting = new ArrayDeque<>(0);
  private final MessageBatch batch = new MessageBatch();
  private @Nullable ChunkPump pump;
  private @Nullable Runnable end;
  private boolean stopped;
  private boolean flushing;

  public MessageWriter(Stream stream, Executor readers, Listener listener) {
    this.stream = stream;
    this.readers = readers;
    this.listener = listener;
  }

  /** The message may wait for {@link #flushSoon} or {@link #finish}. */
  public void write(WireMessage message) {
    if (stopped) {
      discard(message);
    } else if (pump != null) {
      waiting.add(message);
    } else {
      begin(message);
    }
  }

  /** Writes the messages after the loop's queued tasks, so that messages from those tasks join the batch. */
  public void flushSoon() {
    if (!flushing) {
      flushing = true;
      stream.loop().execute(() -> {
        flushing = false;
        writeBatch();
      });
    }
  }

  /** Runs {@code end} once everything before it has been written. */
  public void finish(Runnable end) {
    this.end = end;
    flush();
  }

  /** Whether a message has been written in part: the stream can only be reset now. */
  public boolean isMidMessage() {
    return pump != null;
  }

  /** Discards all unsent messages. */
  public void stop() {
    stopped = true;
    batch.clear();
    waiting.forEach(this::discard);
    waiting.clear();
    if (pump != null) {
      pump.abandon();
    }
  }

  private void begin(WireMessage message) {
    if (!(message instanceof WireMessage.Whole next && batch.hasRoomFor(next))) {
      writeBatch();
    }
    if (stopped) { // because that write has failed
      discard(message);
      return;
    }
    switch (message) {
      case WireMessage.Whole whole -> batch.add(whole);
      case WireMessage.Chunked chunked -> {
        pump = new ChunkPump(stream, readers, chunked, new Progress());
        pump.fill();
      }
    }
  }

  private void writeBatch() {
    if (batch.isEmpty()) {
      return;
    }
    ByteBuf frames;
    try {
      frames = batch.take(stream.allocator());
    } catch (RuntimeException | OutOfMemoryError broken) { // out of direct memory; the stream must not skip a message
      listener.failed(broken);
      return;
    }
    int bytes = frames.readableBytes();
    stream.writeData(frames, false).addListener(written -> report(written.isSuccess(), bytes));
  }

  /** Reports a write. A failed one must not make the call writable again. */
  private void report(boolean written, long bytes) {
    if (written) {
      listener.sent(bytes);
    } else {
      listener.writeFailed();
    }
  }

  /** Releases the resources of a message that will not be written. */
  public void discard(WireMessage message) {
    if (message instanceof WireMessage.Chunked chunked) {
      ChunkPump.close(chunked, readers);
    }
  }

  private void next() {
    pump = null;
    while (pump == null && !stopped && !waiting.isEmpty()) {
      begin(waiting.remove());
    }
    flush();
  }

  private void flush() {
    writeBatch();
    if (pump == null && !stopped && end != null) {
      end.run();
    }
  }

  private final class Progress implements ChunkPump.Listener {
    @Override
    public void wrote(boolean written, long bytes) {
      report(written, bytes);
    }

    @Override
    public void done() {
      next();
    }

    @Override
    public void failed(Throwable cause) {
      listener.failed(cause);
    }
  }
}
