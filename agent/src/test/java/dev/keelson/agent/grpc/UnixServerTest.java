package dev.keelson.agent.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class UnixServerTest {
  @Test
  void only_a_dead_socket_is_replaced(@TempDir Path directory) throws IOException {
    var socket = directory.resolve("s");
    try (var other = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      other.bind(UnixDomainSocketAddress.of(socket));
      var refused = assertThrows(IOException.class, () -> UnixServer.removeStaleSocket(socket));
      assertEquals("another process, such as a kubelet, listens on it", refused.getMessage());
      SocketChannel.open(UnixDomainSocketAddress.of(socket)).close();
    }
    UnixServer.removeStaleSocket(socket);
    assertTrue(Files.notExists(socket));
  }
}
