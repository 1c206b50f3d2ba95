package dev.keelson.orchestrator.endpoint.output;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.call.WebSocketResponse;
import dev.keelson.serving.http.BlockingResponseStream;
import java.io.IOException;
import java.util.List;

/** Sends the events of a watch as fast as the client reads them. The request's thread writes, and blocks. */
public interface EventStream {
  /** Sends events; does nothing once the client has disconnected. */
  void write(List<byte[]> lines) throws InterruptedException;

  void end();

  /** Starts a streamed or WebSocket response. {@code disconnected} runs when the client has disconnected. */
  static EventStream open(ApiCall call, EventEncoding form, JoinedLines joined, Runnable disconnected) {
    if (WebSocketResponse.wantsUpgrade(call.http())) {
      return new Messages(call.socket(disconnected), form);
    }
    var stream = new BlockingResponseStream(call.begin(200, form.contentType()));
    stream.onDisconnect(disconnected);
    return new Lines(stream, joined);
  }

  /** Sends the events in a streamed HTTP response. */
  record Lines(BlockingResponseStream stream, JoinedLines joined) implements EventStream {
    @Override
    public void write(List<byte[]> lines) throws InterruptedException {
      stream.write(joined.join(lines));
    }

    @Override
    public void end() {
      stream.end();
    }
  }

  /** Sends a WebSocket message for each event, as browsers and some Java clients expect. */
  record Messages(WebSocketResponse socket, EventEncoding form) implements EventStream {
    @Override
    public void write(List<byte[]> lines) {
      try {
        form.send(lines, socket);
      } catch (IOException disconnected) {
        socket.close();
      }
    }

    @Override
    public void end() {
      socket.close();
    }
  }
}
