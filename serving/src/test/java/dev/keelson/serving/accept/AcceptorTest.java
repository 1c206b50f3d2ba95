package dev.keelson.serving.accept;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class AcceptorTest {
  /** One client is served at a time here, and one that has broken the service off leaves its place, too. */
  @Test
  void who_comes_too_early_is_served_when_another_has_gone() throws IOException {
    try (var serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      new Acceptor(serverSocket, 1, client -> {
        int asked = client.getInputStream().read();
        if (asked < 0) {
          throw new IOException("nothing was asked");
        }
        client.getOutputStream().write(asked + 1);
      }).start("test");
      try (var first = connect(serverSocket); var second = connect(serverSocket)) {
        second.getOutputStream().write(7);
        first.shutdownOutput();
        assertEquals(-1, first.getInputStream().read());
        assertEquals(8, second.getInputStream().read());
      }
      try (var third = connect(serverSocket)) {
        third.getOutputStream().write(1);
        assertEquals(2, third.getInputStream().read());
      }
    }
  }

  /** He sends on and on, and does not read what he gets for it. */
  @Test
  void who_keeps_his_place_too_long_loses_it() throws IOException {
    try (var serverSocket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      new Acceptor(serverSocket, 1, Acceptor.withTimeout(Duration.ofMillis(200), client -> {
        client.getOutputStream().write(1);
        while (client.getInputStream().read() >= 0) {
          client.getOutputStream().write(new byte[1 << 20]);
        }
      })).start("test");
      try (var greedy = connect(serverSocket); var next = connect(serverSocket)) {
        greedy.getOutputStream().write(new byte[100]);
        assertEquals(1, next.getInputStream().read());
      }
    }
  }

  private static Socket connect(ServerSocket serverSocket) throws IOException {
    return new Socket(serverSocket.getInetAddress(), serverSocket.getLocalPort());
  }
}
