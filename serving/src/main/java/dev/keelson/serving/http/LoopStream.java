package dev.keelson.serving.http;

import io.netty.channel.ChannelFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A response that is sent piece by piece on its connection's event loop. */
public final class LoopStream implements AnswerStream {
  /** The connection's side: called on the event loop. */
  public interface Outlet {
    /** Sends and flushes. */
    ChannelFuture write(byte[] piece);

    void end();

    /** The connection or the stream ends, and says {@link LoopStream#leave}. */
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

  /** On the event loop: the client has left. */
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
