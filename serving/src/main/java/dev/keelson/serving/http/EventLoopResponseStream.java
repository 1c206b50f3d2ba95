package dev.keelson.serving.http;

import io.netty.channel.ChannelFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Implements a streamed response by posting each call to the connection's event loop, which owns all fields. */
public final class EventLoopResponseStream implements ResponseStream {
  /** The connection's side: called on the event loop. */
  public interface Sink {
    /** Sends and flushes. */
    ChannelFuture write(byte[] chunk);

    void end();

    /**
     * Closes the connection or resets the stream, which then calls {@link EventLoopResponseStream#clientDisconnected}.
     */
    void breakOff();
  }

  private final Executor loop;
  private final Sink sink;
  private @Nullable Runnable disconnected;
  private boolean finished;
  private boolean clientGone;

  public EventLoopResponseStream(Executor loop, Sink sink) {
    this.loop = loop;
    this.sink = sink;
  }

  @Override
  public void write(byte[] chunk, Runnable sent) {
    run(() -> {
      if (!finished) {
        sink.write(chunk).addListener(written -> {
          if (written.isSuccess()) {
            sent.run();
          }
        });
      }
    });
  }

  @Override
  public void end() {
    run(() -> {
      if (!finished) {
        finished = true;
        sink.end();
      }
    });
  }

  @Override
  public void abort() {
    run(() -> {
      if (!finished) {
        sink.breakOff();
      }
    });
  }

  @Override
  public void onDisconnect(Runnable then) {
    run(() -> {
      if (clientGone) {
        then.run();
      } else {
        disconnected = then;
      }
    });
  }

  /** Reports that the client has disconnected. Call it on the event loop. */
  public void clientDisconnected() {
    if (!finished) {
      finished = true;
      clientGone = true;
      if (disconnected != null) {
        disconnected.run();
      }
    }
  }

  private void run(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException _) {
      // The loop has stopped, and with it the connection.
    }
  }
}
