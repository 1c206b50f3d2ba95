package dev.keelson.agent.grpc;

import dev.keelson.base.Causes;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import io.grpc.ServerServiceDefinition;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves gRPC on a Unix socket. Until the first client connects, it costs a socket and a virtual thread. If the socket
 * cannot be created, or another process listens on it, the server keeps trying. The worker "unix server" accepts
 * the connections, and each call runs on a thread of its own.
 */
public final class UnixServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UnixServer.class);
  private static final Duration RETRY = Duration.ofSeconds(30);

  private final Path socket;
  private final Services services;
  private final Worker worker = Workers.SYSTEM.named("unix server").dieOnFailure().retryAfter(RETRY)
      .build(this::listen);
  private boolean failureReported;

  public interface Services {
    /** Called when the first client connects. The methods may block. */
    List<ServerServiceDefinition> definitions();

    /** Called before the socket is created, when no other process listens on it. */
    default void beforeListening() throws IOException {}
  }

  private UnixServer(Path socket, Services services) {
    this.socket = socket;
    this.services = services;
  }

  public static UnixServer start(Path socket, Services services) {
    var server = new UnixServer(socket, services);
    server.worker.start();
    return server;
  }

  private Next listen() {
    try (var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      bind(listener);
      serve(listener);
    } catch (IOException failed) {
      if (!failureReported && !Thread.currentThread().isInterrupted()) {
        LOG.warn("Failed to listen on {}; will retry: {}", socket, Causes.of(failed));
      }
      failureReported = true;
    }
    return Next.retry();
  }

  private void bind(ServerSocketChannel listener) throws IOException {
    var directory = socket.resolveSibling("");
    if (!Files.isDirectory(directory)) {
      Files.setPosixFilePermissions(Files.createDirectories(directory), PosixFilePermissions.fromString("rwxr-x---"));
    }
    removeStaleSocket(socket);
    services.beforeListening();
    listener.bind(UnixDomainSocketAddress.of(socket));
  }

  /** Removes the socket of a process that has exited. */
  static void removeStaleSocket(Path socket) throws IOException {
    if (Files.exists(socket)) {
      try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
        throw new IOException("another process, such as a kubelet, listens on it");
      } catch (ConnectException dead) {
        Files.delete(socket);
      }
    }
  }

  private void serve(ServerSocketChannel listener) throws IOException {
    var first = listener.accept();
    try (var connections = new ServerConnections(services.definitions())) {
      for (var client = first; ; client = listener.accept()) {
        connections.add(client);
      }
    }
  }

  /** Stops the server. The socket file stays, as after a crash; the next server replaces it. */
  @Override
  public void close() {
    worker.close();
  }
}
