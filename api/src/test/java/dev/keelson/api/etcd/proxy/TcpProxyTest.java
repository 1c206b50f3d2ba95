package dev.keelson.api.etcd.proxy;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.base.time.SystemTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A client of the gateway comes to members in turn, and past one that is down. */
final class TcpProxyTest {
  @Test
  void connections_go_to_members_that_take_them() throws Exception {
    try (var down = new Socket(); var one = greeting("one"); var two = greeting("two")) {
      down.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)); // nobody listens, nor can
      var members = new MemberDialer(List.of("127.0.0.1:" + one.getLocalPort(), "127.0.0.1:" + down.getLocalPort(),
          "127.0.0.1:" + two.getLocalPort()), Duration.ofHours(1), SystemTime.CLOCK);
      try (var proxy = TcpProxy.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), members)) {
        Thread.ofVirtual().start(() -> {
          try {
            proxy.run();
          } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
          }
        });
        assertEquals("one heard a", ask(proxy.port(), "a"));
        assertEquals("two heard b", ask(proxy.port(), "b"));
        assertEquals("two heard c", ask(proxy.port(), "c"));
        assertEquals("one heard d", ask(proxy.port(), "d"));
      }
    }
  }

  private static String ask(int port, String letter) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      socket.getOutputStream().write(letter.getBytes(US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }
  }

  private static ServerSocket listen() throws IOException {
    return new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  }

  /** Answers one octet with a sentence, and hangs up. */
  private static ServerSocket greeting(String name) throws IOException {
    var listening = listen();
    Thread.ofVirtual().start(() -> {
      while (!listening.isClosed()) {
        try (var client = listening.accept()) {
          var said = name + " heard " + (char) client.getInputStream().read();
          client.getOutputStream().write(said.getBytes(US_ASCII));
        } catch (IOException closed) {
          return;
        }
      }
    });
    return listening;
  }
}
