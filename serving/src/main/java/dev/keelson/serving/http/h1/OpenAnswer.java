package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.LoopStream;
import org.jspecify.annotations.Nullable;

/** Notifies the handler of the current response if its client disconnects. Only the connection's event loop uses it. */
final class OpenAnswer {
  private @Nullable LoopStream stream;
  private @Nullable Runnable disconnected;
  private boolean finite;

  void onDisconnect(Runnable then) {
    disconnected = then;
  }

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
