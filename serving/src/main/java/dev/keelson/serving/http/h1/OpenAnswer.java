package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.LoopStream;
import org.jspecify.annotations.Nullable;

/** The answer that a client waits for or reads: who is notified when it leaves before the end. Event loop only. */
final class OpenAnswer {
  private @Nullable LoopStream stream;
  private @Nullable Runnable disconnected;
  private boolean finite;

  void onDisconnect(Runnable then) {
    disconnected = then;
  }

  /** The answer has begun, and comes in pieces. */
  void streamed(LoopStream pieces, boolean endsByItself) {
    stream = pieces;
    finite = endsByItself;
    disconnected = null;
  }

  boolean isEndless() {
    return stream != null && !finite;
  }

  void ended() {
    stream = null;
    disconnected = null;
  }

  void clientLeft() {
    var leftStream = stream;
    var then = disconnected;
    ended();
    if (leftStream != null) {
      leftStream.leave();
    }
    if (then != null) {
      then.run();
    }
  }
}
