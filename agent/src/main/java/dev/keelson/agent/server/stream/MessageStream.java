package dev.keelson.agent.server.stream;

import dev.keelson.base.worker.Threads;
import dev.keelson.serving.http.BlockingWebSocket;
import java.io.IOException;
import java.util.Optional;

/** Translates between the messages of a WebSocket and a stream of bytes. The boundaries of messages have no meaning. */
final class MessageStream {
  private static final int BUFFER_BYTES = 32 << 10;

  private MessageStream() {}

  static void run(BlockingWebSocket socket, RuntimeConnection runtime) throws InterruptedException {
    var copyInput = Threads.start("stream copy", () -> copyInput(socket, runtime));
    var buffer = new byte[BUFFER_BYTES];
    try {
      for (int read = runtime.input().read(buffer); read >= 0; read = runtime.input().read(buffer)) {
        socket.write(buffer, 0, read);
      }
    } catch (IOException closed) {
      // One side has closed; the other is closed below.
    }
    socket.close(BlockingWebSocket.NORMAL);
    runtime.close(); // The other thread may be waiting to write to it.
    copyInput.join();
  }

  private static void copyInput(BlockingWebSocket socket, RuntimeConnection runtime) {
    try {
      for (Optional<byte[]> message = socket.next(); message.isPresent(); message = socket.next()) {
        runtime.output().write(message.get());
      }
    } catch (IOException closed) {
      // As if the client had closed it.
    }
    runtime.close();
  }
}
