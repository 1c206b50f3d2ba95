package dev.keelson.serving.http;

import io.netty.channel.ChannelFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** Implements a streamed response by posting each call to the connection's event loop, which owns all fields. */
public final class LoopStream implements AnswerStream {
  /** The connection's side: called on the event loop. */
  public interface Outlet {
    /** Sends and flushes. */
    ChannelFuture write(byte[] piece);

    void end();

    /** Closes the connection or resets the stream, which then calls {@link LoopStream#leave}. */
    void breakOff();
  }

  private final Executor loop;
  private final Outlet outlet;
  private @Nullable Runnable disconnected;
  private boolean over;
  private boolean left;

  public LoopStream(Executor loop, Outlet outlet) {
    this.loop = loop;
    this.outlet = outlet;
  }

  @Override
  public void write(byte[] piece, Runnable sent) {
    run(() -> {
      if (!over) {
        outlet.write(piece).addListener(written -> {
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
      if (!over) {
        over = true;
        outlet.end();
      }
    });
  }

  @Override
  public void breakOff() {
    run(() -> {
      if (!over) {
        outlet.breakOff();
      }
    });
  }

  @Override
  public void onDisconnect(Runnable then) {
    run(() -> {
      if (left) {
        then.run();
      } else {
        disconnected = then;
      }
    });
  }

  /** Reports that the client has disconnected. Call it on the event loop. */
  public void leave() {
    if (!over) {
      over = true;
      left = true;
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
