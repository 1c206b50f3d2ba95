package dev.keelson.setup.install;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The operating system, apart from systemd. Addresses are in the form of {@code IpSyntax.text}. */
interface Host {
  boolean isRoot() throws IOException;

  String hostName() throws IOException;

  /** Of all interfaces that are up, without loopback and link-local addresses. */
  List<String> addresses() throws IOException;

  /** The local address of the route to a host, or without one, of the default route; empty if there is no route. */
  Optional<String> addressTowards(Optional<String> destination);

  /** Whether a program of that name is on the search path, or at that absolute path. */
  boolean hasProgram(String program);

  /** The process that prevents listening there, such as {@code etcd (pid 512)}; empty if the port is free. */
  Optional<String> listener(InetSocketAddress address);

  /** Throws a UserError unless the address is free, and in the network of {@code own}. */
  void checkUnused(String virtualAddress, String own);

  /** Writes atomically, with mode 600. The directory must exist. */
  void write(Path file, String text) throws IOException;

  Instant now();

  /** Since the command began; not affected by a change of the clock. */
  Duration elapsed();

  void sleep(Duration time) throws InterruptedException;
}
