package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.EventLoopResponseStream;
import org.jspecify.annotations.Nullable;

/** Notifies the handler of the current response if its client disconnects. Only the connection's event loop uses it. */
final class PendingResponse {
  private @Nullable EventLoopResponseStream stream;
  private @Nullable Runnable disconnected;
  private boolean finite;

  void onDisconnect(Runnable then) {
    disconnected = then;
  }

  void streamed(EventLoopResponseStream body, boolean endsByItself) {
    stream = body;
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

  void notifyDisconnect() {
    var leftStream = stream;
    var then = disconnected;
    ended();
    if (leftStream != null) {
      leftStream.clientDisconnected();
    }
    if (then != null) {
      then.run();
    }
  }
}
