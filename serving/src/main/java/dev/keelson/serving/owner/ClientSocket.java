package dev.keelson.serving.owner;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;

/** The client's socket of a connection, from the kernel's tables {@code tcp} and {@code tcp6} (proc_net(5)). */
record ClientSocket(long uid, long inode) {
  /** ESTABLISHED, FIN_WAIT1 and FIN_WAIT2: a client may stop sending before it has its response. */
  private static final Set<String> CONNECTED = Set.of("01", "04", "05");

  /** Finds the client's socket; empty if it is in another network namespace, or closed. */
  static Optional<ClientSocket> find(Path tables, Connection connection) throws IOException {
    if (connection.client().getAddress() instanceof Inet4Address) {
      var found = find(tables.resolve("tcp"), connection, 4);
      if (found.isPresent()) {
        return found;
      }
    }
    return Files.exists(tables.resolve("tcp6")) ? find(tables.resolve("tcp6"), connection, 16) : Optional.empty();
  }

  private static Optional<ClientSocket> find(Path table, Connection connection, int addressBytes) throws IOException {
    var ends = ": " + text(connection.client(), addressBytes) + " " + text(connection.server(), addressBytes) + " ";
    try (var lines = Files.lines(table)) {
      return lines.filter(line -> line.contains(ends)).map(line -> line.strip().split(" +", -1))
          .filter(fields -> CONNECTED.contains(fields[3]))
          .map(fields -> new ClientSocket(Long.parseLong(fields[7]), Long.parseLong(fields[9])))
          .filter(socket -> socket.inode != 0) // a closed socket has none, and is listed as root's
          .findFirst();
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
  }

  /** An IPv6 socket has an IPv4 address as ::ffff:a.b.c.d. */
  private static String text(InetSocketAddress end, int addressBytes) {
    byte[] address = end.getAddress().getAddress();
    var words = ByteBuffer.allocate(addressBytes).order(ByteOrder.nativeOrder());
    if (address.length < addressBytes) {
      words.putShort(10, (short) -1);
    }
    words.put(addressBytes - address.length, address);
    var hex = HexFormat.of().withUpperCase();
    var text = new StringBuilder();
    while (words.hasRemaining()) {
      text.append(hex.toHexDigits(words.getInt()));
    }
    return text + ":" + hex.toHexDigits((short) end.getPort());
  }
}
