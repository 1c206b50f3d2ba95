package dev.keelson.agent.server.stream;

import dev.keelson.base.worker.Threads;
import dev.keelson.serving.http.Tunnel;
import java.io.IOException;
import java.util.function.ObjIntConsumer;

/** Copies bytes in both directions until the runtime has finished or the client has disconnected. */
final class Pipe {
  private static final int BUFFER_BYTES = 32 << 10;

  private Pipe() {}

  /** Copies the runtime's output to the client, until either has ended. */
  interface Output {
    void copy() throws IOException;
  }

  static void run(Tunnel client, RuntimeConnection runtime) throws InterruptedException {
    run(client, runtime, (_, _) -> { }, () -> runtime.input().transferTo(client.output()));
  }

  /** @param observer sees each buffer from the client, with its length, before it is sent to the runtime */
  static void run(Tunnel client, RuntimeConnection runtime, ObjIntConsumer<byte[]> observer, Output output)
      throws InterruptedException {
    var copyInput = Threads.start("stream copy", () -> copyInput(client, runtime, observer));
    try (client; runtime) {
      output.copy();
    } catch (IOException closed) {
      // One side has closed, and the try statement has closed the other.
    }
    copyInput.join();
  }

  /** Leaves the runtime's side open if a write to it fails, because the exit code may still be on its way. */
  private static void copyInput(Tunnel client, RuntimeConnection runtime, ObjIntConsumer<byte[]> observer) {
    var buffer = new byte[BUFFER_BYTES];
    var input = client.input();
    try {
      for (int read = input.read(buffer); read >= 0; read = input.read(buffer)) {
        observer.accept(buffer, read);
        if (!tryWrite(runtime, buffer, read)) {
          return;
        }
      }
    } catch (IOException gone) {
      // As if the client had closed it.
    }
    runtime.close();
  }

  private static boolean tryWrite(RuntimeConnection runtime, byte[] buffer, int length) {
    try {
      runtime.output().write(buffer, 0, length);
      return true;
    } catch (IOException ended) {
      return false;
    }
  }
}
