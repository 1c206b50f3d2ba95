package dev.keelson.agent.server.stream;

import dev.keelson.agent.server.stream.StreamProxy.StreamOptions;
import dev.keelson.base.worker.Threads;
import dev.keelson.serving.http.BlockingWebSocket;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Translates between the channels of a WebSocket, where the first byte of a message is the channel
 * (k8s.io/apimachinery's remotecommand), and the SPDY streams of the runtime. The request's thread copies the output,
 * and a second thread the input.
 */
final class Channels {
  private static final int STDIN = 0;
  private static final int STDOUT = 1;
  private static final int STDERR = 2;
  private static final int ERROR = 3;
  private static final int RESIZE = 4;

  /** The second byte of a message on this channel says which channel ends. */
  private static final int CLOSE = 255;

  /**
   * Kubectl gives up after a minute without a pong. For a slow reader the replies to its pings wait behind megabytes of
   * output, so an unsolicited pong is sent after this many bytes.
   */
  private static final int BYTES_PER_PONG = 64 << 10;

  private final BlockingWebSocket socket;
  private final RuntimeConnection runtime;
  private final SpdyStreams streams;
  private final Map<Integer, Integer> streamByChannel = new HashMap<>();
  private final Map<Integer, Integer> channelByStream = new HashMap<>();

  Channels(BlockingWebSocket socket, RuntimeConnection runtime, StreamOptions ends) throws IOException {
    this.socket = socket;
    this.runtime = runtime;
    this.streams = new SpdyStreams(runtime.input(), runtime.output());
    openStream(true, ERROR, "error");
    openStream(ends.stdin(), STDIN, "stdin");
    openStream(ends.stdout(), STDOUT, "stdout");
    openStream(ends.stderr() && !ends.tty(), STDERR, "stderr");
    openStream(ends.tty(), RESIZE, "resize");
  }

  private void openStream(boolean wanted, int channel, String type) throws IOException {
    if (wanted) {
      int stream = streams.openStream(type);
      streamByChannel.put(channel, stream);
      channelByStream.put(stream, channel);
    }
  }

  void run() throws InterruptedException {
    var copyInput = Threads.start("stream copy", this::copyInput);
    socket.close(copyOutput() ? BlockingWebSocket.NORMAL : BlockingWebSocket.INTERNAL_ERROR);
    runtime.close(); // The other thread may be waiting to write to it.
    copyInput.join();
    streams.close();
  }

  /** Returns whether the runtime has sent an exit status. Without one, clients would assume success. */
  private boolean copyOutput() {
    boolean errorReported = false;
    int sincePong = 0;
    try {
      for (var data = streams.next(); data.isPresent(); data = streams.next()) {
        var channel = channelByStream.get(data.get().stream);
        if (channel != null) {
          errorReported |= channel == ERROR;
          socket.write(message(channel, data.get().bytes), 0, data.get().bytes.length + 1);
          sincePong += data.get().bytes.length;
        }
        if (sincePong >= BYTES_PER_PONG) {
          sincePong = 0;
          socket.pong();
        }
      }
    } catch (IOException closed) {
      // The caller closes both sides.
    }
    if (!errorReported) {
      reportLoss();
    }
    return errorReported;
  }

  /** Sends a failure status, because some clients ignore the code of the close frame. */
  private void reportLoss() {
    var status = message(ERROR, ExitStatus.lost());
    try {
      socket.write(status, 0, status.length);
    } catch (IOException gone) {
      // It was the client that left.
    }
  }

  private static byte[] message(int channel, byte[] bytes) {
    var message = new byte[bytes.length + 1];
    message[0] = (byte) channel;
    System.arraycopy(bytes, 0, message, 1, bytes.length);
    return message;
  }

  private void copyInput() {
    try {
      for (Optional<byte[]> message = socket.next(); message.isPresent(); message = socket.next()) {
        if (!forward(message.get())) {
          return;
        }
      }
    } catch (IOException gone) {
      // As if the client had closed it.
    }
    runtime.close();
  }

  /** Forwards a message. Returns false if the process has exited; its exit code may still be on its way. */
  private boolean forward(byte[] message) {
    if (message.length == 0) {
      return true;
    }
    boolean last = (message[0] & 0xff) == CLOSE && message.length > 1;
    var stream = streamByChannel.get((int) message[last ? 1 : 0]);
    if (stream == null) {
      return true;
    }
    try {
      streams.write(stream, message, 1, last ? 0 : message.length - 1, last);
      return true;
    } catch (IOException ended) {
      return false;
    }
  }
}
