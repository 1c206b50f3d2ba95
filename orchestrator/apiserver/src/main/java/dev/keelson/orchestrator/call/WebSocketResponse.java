package dev.keelson.orchestrator.call;

import dev.keelson.base.worker.Threads;
import dev.keelson.orchestrator.authn.BearerToken;
import dev.keelson.serving.http.BlockingWebSocket;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * A response that is streamed over a WebSocket: watch events as texts, logs as bytes. Messages from the client are
 * ignored. The request's thread writes; a thread "socket" waits for the client to close.
 */
public final class WebSocketResponse {
  private final BlockingWebSocket socket;
  private final boolean base64;

  private WebSocketResponse(BlockingWebSocket socket, boolean base64) {
    this.socket = socket;
    this.base64 = base64;
  }

  /** Whether the client asks for a WebSocket, and its connection can become one. */
  public static boolean wantsUpgrade(HttpCall http) {
    return http.canUpgrade() && BlockingWebSocket.isRequested(http);
  }

  /** @param disconnected runs on a thread of its own when the client has left */
  static WebSocketResponse open(HttpCall http, List<Header> headers, Runnable disconnected) {
    var all = new ArrayList<>(headers);
    var protocol = BearerToken.otherProtocols(http).filter(only -> !only.contains(","));
    protocol.ifPresent(only -> all.add(new Header("Sec-WebSocket-Protocol", only)));
    var socket = BlockingWebSocket.accept(http, all);
    Threads.start("socket", () -> {
      awaitClose(socket);
      disconnected.run();
    });
    return new WebSocketResponse(socket, protocol.filter("base64.binary.k8s.io"::equals).isPresent());
  }

  private static void awaitClose(BlockingWebSocket socket) {
    try (socket) {
      socket.awaitClose();
    } catch (IOException disconnected) {
      // The client has left without a close frame.
    }
  }

  /** Sends a message for each text; returns when the socket has taken them. */
  public void write(List<byte[]> texts) throws IOException {
    socket.writeTexts(texts);
  }

  /** Sends bytes as one message, in the protocol that was agreed on. */
  public void writeBytes(byte[] bytes) throws IOException {
    if (base64) {
      socket.writeTexts(List.of(Base64.getEncoder().encode(bytes)));
    } else {
      socket.write(bytes, 0, bytes.length);
    }
  }

  /** Closes the connection with an error code, so that the client sees that the response is incomplete. */
  public void abort() {
    socket.close(BlockingWebSocket.INTERNAL_ERROR);
  }

  /** Sends a close frame and closes the connection. */
  public void close() {
    socket.close(BlockingWebSocket.NORMAL);
  }
}
