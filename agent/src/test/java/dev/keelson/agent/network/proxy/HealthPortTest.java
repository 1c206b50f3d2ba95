package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class HealthPortTest {
  private static boolean answers(InetSocketAddress address) {
    try (var client = new Socket(address.getAddress(), address.getPort())) {
      return client.isConnected();
    } catch (IOException refused) {
      return false;
    }
  }

  @Test
  void a_port_that_somebody_else_had_answers_when_he_has_left() throws Exception {
    var here = InetAddress.getLoopbackAddress();
    try (var reserved = new Socket()) {
      reserved.setReuseAddress(true); // nobody else is given its port, but who names that may listen there
      reserved.bind(new InetSocketAddress(here, 0));
      var address = new InetSocketAddress(here, reserved.getLocalPort());
      var other = new ServerSocket(address.getPort(), 0, here);
      try (var _ = HealthPort.open(address, _ -> HealthPort.Response.text("200 OK", "ok"))) {
        assertTrue(answers(address), "the other");
        other.close();
        while (!answers(address)) {
          Thread.onSpinWait();
        }
      }
      while (answers(address)) {
        Thread.onSpinWait(); // closed, as soon as the thread that accepts has noticed
      }
    }
  }
}
