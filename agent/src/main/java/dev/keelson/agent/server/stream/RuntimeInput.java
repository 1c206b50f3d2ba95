package dev.keelson.agent.server.stream;

import dev.keelson.base.time.SystemTime;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The output stream to the runtime's streaming server. It drops all data once the server has closed its socket. Both
 * threads of a connection may write.
 *
 * <p>The server closes as soon as the process has ended, while its kernel may still hold megabytes for a slow client.
 * One more byte, such as a ping or a new terminal size, would make the kernel discard them. TCP announces the close
 * only after that data, but the server is on this machine, so the kernel's socket table shows it earlier.
 */
final class RuntimeInput extends OutputStream {
  private static final List<Path> SOCKET_TABLES = List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
  /** Reading the tables takes about a millisecond, which is too long for each piece of a fast upload. */
  private static final long CHECK_PERIOD_NANOS = Duration.ofMillis(20).toNanos();

  private final Socket socket;
  /** The server's row in state 04, FIN-WAIT-1: closed, with data or the FIN not yet acknowledged. */
  private final Pattern closedRow;
  private volatile long checkedAt = SystemTime.CLOCK.monotonicNanos() - CHECK_PERIOD_NANOS;
  private volatile boolean serverClosed;

  RuntimeInput(Socket socket) {
    this.socket = socket;
    this.closedRow = Pattern.compile(" (\\p{XDigit}+):%04X \\1:%04X 04 ".formatted(socket.getPort(),
        socket.getLocalPort()));
  }

  @Override
  public void write(int one) throws IOException {
    write(new byte[] {(byte) one}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    if (!hasServerClosed()) {
      socket.getOutputStream().write(bytes, offset, length);
    }
  }

  /** Only unread output can be lost, so the tables are not read while the client keeps up. */
  private boolean hasServerClosed() throws IOException {
    if (!serverClosed && SystemTime.CLOCK.monotonicNanos() - checkedAt >= CHECK_PERIOD_NANOS
        && socket.getInputStream().available() > 0) {
      serverClosed = SOCKET_TABLES.stream().anyMatch(this::hasClosedRow);
      checkedAt = SystemTime.CLOCK.monotonicNanos();
    }
    return serverClosed;
  }

  private boolean hasClosedRow(Path table) {
    try (var rows = Files.lines(table)) {
      return rows.anyMatch(row -> closedRow.matcher(row).find());
    } catch (IOException | UncheckedIOException absent) {
      return false; // A kernel without IPv6 has only one table.
    }
  }
}
