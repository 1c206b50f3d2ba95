package dev.keelson.localcluster.hub;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.owner.Connection;
import dev.keelson.serving.owner.OwnerQueries;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ForwarderTest {
  @Test
  void a_query_about_a_forwarded_connection_checks_the_original_client(@TempDir Path directory) throws Exception {
    var forwarder = new Forwarder();
    var queries = directory.resolve("s");
    try (var node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var relay = forwarder.forward(0, (InetSocketAddress) node.getLocalSocketAddress());
        var admin = new Socket(node.getInetAddress(), relay.port());
        var fromAdmin = node.accept();
        var other = new Socket(node.getInetAddress(), relay.port());
        var fromOther = node.accept();
        var _ = OwnerQueries.serve(queries,
            asked -> forwarder.checkOrigin(asked, origin -> origin.client().equals(admin.getLocalSocketAddress())))) {
      assertTrue(OwnerQueries.isAdministrator(queries, afterRequest(admin, fromAdmin)));
      assertFalse(OwnerQueries.isAdministrator(queries, afterRequest(other, fromOther)));
    }
  }

  private static Connection afterRequest(Socket client, Socket accepted) throws IOException {
    client.getOutputStream().write(1);
    assertEquals(1, accepted.getInputStream().read());
    return new Connection(
        (InetSocketAddress) accepted.getRemoteSocketAddress(), (InetSocketAddress) accepted.getLocalSocketAddress());
  }
}
