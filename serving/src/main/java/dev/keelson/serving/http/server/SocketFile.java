package dev.keelson.serving.http.server;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** The file of a unix socket. It remains when its server is killed, and can then be replaced. */
public record SocketFile(Path path) {
  /** The kernel's sockaddr_un has 108 bytes, one of them for the terminating zero. */
  private static final int PATH_BYTES_MAX = 107;
  private static final int FILE_TYPE_MASK = 0xf000;
  private static final int SOCKET = 0xc000;

  static SocketFile of(UnixDomainSocketAddress address) {
    return new SocketFile(address.getPath());
  }

  /** Removes a stale socket file. Fails if the path is another kind of file, or a server listens on it. */
  public void removeIfStale() throws IOException {
    int bytes = path.toString().getBytes(StandardCharsets.UTF_8).length;
    if (bytes > PATH_BYTES_MAX) {
      throw new IOException("socket path is too long: " + bytes + " bytes, the limit is " + PATH_BYTES_MAX);
    }
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      if (!isSocket() || isServed()) {
        throw new IOException("address already in use");
      }
      Files.delete(path);
    }
  }

  private boolean isSocket() throws IOException {
    return ((int) Files.getAttribute(path, "unix:mode", LinkOption.NOFOLLOW_LINKS) & FILE_TYPE_MASK) == SOCKET;
  }

  /** Only a refused connection means that no server is listening; other errors may have other causes. */
  private boolean isServed() throws IOException {
    try (var channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      channel.configureBlocking(false);
      try {
        var _ = channel.connect(UnixDomainSocketAddress.of(path));
        return true;
      } catch (ConnectException _) {
        return false;
      } catch (IOException _) {
        return true;
      }
    }
  }

  /** Removes the file. Call it before closing the socket, after which another server may reuse the path. */
  void remove() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException _) {
      // The next server that listens here removes it.
    }
  }
}
