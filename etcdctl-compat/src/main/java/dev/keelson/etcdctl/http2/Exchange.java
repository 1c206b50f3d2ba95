package dev.keelson.etcdctl.http2;

import dev.keelson.etcdctl.time.Deadline;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** One request and its response: a stream. One thread sends and one receives; they may be the same. */
public final class Exchange {
  private final int stream;
  private final Mailbox mailbox;
  private final StreamTable table;
  private final SendWindows windows;
  private final SharedFrameWriter writer;
  /** Consumed bytes for which the flow control window has not been renewed yet. Owned by the receiver. */
  private int consumedBytes;

  Exchange(int stream, Mailbox mailbox, StreamTable table, SendWindows windows, SharedFrameWriter writer) {
    this.stream = stream;
    this.mailbox = mailbox;
    this.table = table;
    this.windows = windows;
    this.writer = writer;
  }

  /** Waits until the flow control window is large enough. Errors are reported by {@link #receive}, not here. */
  public void send(byte[] bytes, boolean end, Deadline deadline) throws InterruptedException {
    var from = 0;
    try {
      while (from < bytes.length) {
        var length = windows.take(stream, bytes.length - from, deadline);
        if (length == 0) {
          return;
        }
        var last = end && from + length == bytes.length;
        writer.write(Frame.DATA, last ? Frame.END_STREAM : 0, stream, bytes, from, length);
        from += length;
      }
      if (bytes.length == 0 && end && table.mailbox(stream) != null) {
        writer.write(Frame.DATA, Frame.END_STREAM, stream, bytes);
      }
    } catch (IOException lost) {
      table.failAll(String.valueOf(lost.getMessage()));
    }
  }

  /** The next item; null after the deadline. */
  public @Nullable StreamEvent receive(Deadline deadline) throws InterruptedException {
    var event = mailbox.take(deadline);
    if (event instanceof StreamEvent.Data data && !data.last()) {
      replenishWindow(data.cost());
    }
    return event;
  }

  private void replenishWindow(int bytes) {
    consumedBytes += bytes;
    if (consumedBytes < Http2Limits.RECEIVE_WINDOW_BYTES / 2) {
      return;
    }
    try {
      writer.windowUpdate(stream, consumedBytes);
      consumedBytes = 0;
    } catch (IOException lost) {
      table.failAll(String.valueOf(lost.getMessage()));
    }
  }

  /** Resets the stream, unless it has ended. */
  public void cancel() {
    if (table.mailbox(stream) == null) {
      return;
    }
    table.close(stream);
    try {
      writer.reset(stream, ErrorCode.CANCEL);
    } catch (IOException lost) {
      table.failAll(String.valueOf(lost.getMessage()));
    }
  }
}
