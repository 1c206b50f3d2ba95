package dev.keelson.orchestrator.relay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import dev.keelson.orchestrator.client.tunnel.TunnelProtocol;
import dev.keelson.serving.http.Tunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class TunnelControlTest {
  private record SocketTunnel(InputStream input, OutputStream output) implements Tunnel {
    @Override
    public void close() {
      try {
        input.close();
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }

  @Test
  void a_silent_agent_is_disconnected_after_two_pings() throws IOException {
    assertArrayEquals(new byte[] {TunnelProtocol.PING, TunnelProtocol.PING}, receivedUntilClosed(true));
  }

  @Test
  void a_removed_node_is_disconnected_instead_of_pinged() throws IOException {
    assertArrayEquals(new byte[0], receivedUntilClosed(false));
  }

  private static byte[] receivedUntilClosed(boolean registered) throws IOException {
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var agent = new Socket(listener.getInetAddress(), listener.getLocalPort()); var server = listener.accept()) {
      var control = new TunnelControl(new SocketTunnel(server.getInputStream(), server.getOutputStream()));
      Thread.ofVirtual().start(() -> control.run(Duration.ofMillis(1), () -> registered));
      agent.setSoTimeout(30_000);
      return agent.getInputStream().readAllBytes();
    }
  }
}
