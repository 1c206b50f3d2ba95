package dev.keelson.api.etcd.gateway;

import com.google.protobuf.Message;
import dev.keelson.serving.grpc.InProcessCall;
import dev.keelson.serving.http.WebSocket;
import io.grpc.StatusException;
import java.util.List;

/**
 * Reads further requests of a call over WebSocket. The next message is read when the service has taken the previous
 * one, so a client cannot fill the memory with requests.
 */
record SocketRequestReader(WebSocket socket, InProcessCall<?, ?> call, Reader reader) {
  @FunctionalInterface
  interface Reader {
    List<Message> read(byte[] message) throws StatusException;
  }

  void listen() {
    call.whenConsumed(() -> socket.next(this::onMessage));
  }

  private void onMessage(byte[] message) {
    try {
      reader.read(message).forEach(call::sendObject);
      listen();
    } catch (StatusException _) {
      call.halfClose(); // like etcd, which answers earlier requests and reads nothing more
      ignore();
    }
  }

  /** Discards further messages, but keeps reading in order to receive the client's close frame. */
  private void ignore() {
    socket.next(_ -> ignore());
  }
}
