package dev.keelson.agent.server.stream;

import dev.keelson.base.worker.Threads;
import dev.keelson.serving.http.BlockingWebSocket;
import java.io.IOException;
import java.util.Optional;

/** Translates between the messages of a WebSocket and a stream of bytes. The boundaries of messages have no meaning. */
final class MessageStream {
  private static final int PIECE_BYTES = 32 << 10;

  private MessageStream() {}

  static void run(BlockingWebSocket socket, RuntimeConnection line) throws InterruptedException {
    var copyInput = Threads.start("stream copy", () -> copyInput(socket, line));
    var piece = new byte[PIECE_BYTES];
    try {
      for (int read = line.input().read(piece); read >= 0; read = line.input().read(piece)) {
        socket.write(piece, 0, read);
      }
    } catch (IOException over) {
      // One side has closed; the other is closed below.
    }
    socket.close(BlockingWebSocket.NORMAL);
    line.close(); // The other thread may be waiting to write to it.
    copyInput.join();
  }

  private static void copyInput(BlockingWebSocket socket, RuntimeConnection line) {
    try {
      for (Optional<byte[]> message = socket.next(); message.isPresent(); message = socket.next()) {
        line.output().write(message.get());
      }
    } catch (IOException over) {
      // As if the client had closed it.
    }
    line.close();
  }
}
