package dev.keelson.setup.install;

import dev.keelson.base.time.Time;
import dev.keelson.setup.check.Probe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The operating system, apart from systemd. Addresses are in the form of {@code IpSyntax.text}. */
interface Host extends Probe {
  String hostName() throws IOException;

  /** Of all interfaces that are up, without loopback and link-local addresses. */
  List<String> addresses() throws IOException;

  /** The local address of the route to a host, or without one, of the default route; empty if there is no route. */
  Optional<String> addressTowards(Optional<String> destination);

  /** Throws a UserError unless the address is free, and in the network of {@code own}. */
  void checkUnused(String virtualAddress, String own);

  /** Writes atomically, with mode 600. The directory must exist. */
  void write(Path file, String text) throws IOException;

  Instant now();

  /** Since the command began; not affected by a change of the clock. */
  Duration elapsed();

  /** Returns the clock that pauses between polls. */
  Time monotonicClock();
}
