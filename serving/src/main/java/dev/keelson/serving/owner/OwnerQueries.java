package dev.keelson.serving.owner;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Workers;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;

/**
 * Lets a server in a node of {@code keelson up} ask a process on the host whether a client is an administrator. Each
 * connection to the Unix socket carries one query. The worker "owner-queries" responds.
 */
public final class OwnerQueries {
  /** {@code keelson up} gives its servers the path of the socket in this variable. */
  public static final String SOCKET_VARIABLE = "KEELSON_STORE_ADMINS_SOCKET";

  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(100);

  /** Decides whether the client of a connection is an administrator. May block. */
  @FunctionalInterface
  public interface Check {
    boolean isAdministrator(Connection connection) throws IOException;
  }

  private OwnerQueries() {}

  public static boolean isAdministrator(Path socket, Connection connection) throws IOException {
    try (var channel = SocketChannel.open(UnixDomainSocketAddress.of(socket)); var selector = Selector.open()) {
      var out = new DataOutputStream(Channels.newOutputStream(channel));
      for (var end : List.of(connection.client(), connection.server())) {
        out.writeUTF(end.getAddress().getHostAddress());
        out.writeShort(end.getPort());
      }
      channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
      selector.select(RESPONSE_TIMEOUT.toMillis());
      var response = ByteBuffer.allocate(1);
      if (channel.read(response) != 1) {
        throw new IOException("no response from " + socket);
      }
      return response.get(0) == 1;
    }
  }

  /** Serves processes of this account, one at a time, until the result is closed. */
  public static Closeable serve(Path socket, Check check) throws IOException {
    Files.deleteIfExists(socket);
    var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
    Workers.SYSTEM.named("owner-queries").onPlatformThread().start(() -> {
      try (var channel = listener.accept()) {
        var in = new DataInputStream(Channels.newInputStream(channel));
        Channels.newOutputStream(channel).write(check.isAdministrator(new Connection(readAddress(in), readAddress(in)))
            ? 1 : 0);
        return Next.now();
      } catch (IOException | RuntimeException _) {
        // The server logs that it got no response.
        return listener.isOpen() ? Next.after(PAUSE_AFTER_FAILURE) : Next.done();
      }
    });
    return listener;
  }

  private static InetSocketAddress readAddress(DataInputStream in) throws IOException {
    return new InetSocketAddress(InetAddress.ofLiteral(in.readUTF()), in.readUnsignedShort());
  }
}
