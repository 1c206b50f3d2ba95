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

  /** Returns the addresses of all interfaces that are up, except loopback and link-local ones. */
  List<String> addresses() throws IOException;

  /** Returns the source address of the route to a host, or else of the default route; empty without a route. */
  Optional<String> addressTowards(Optional<String> destination);

  /** Throws a UserError unless the address is free, and in the network of {@code own}. */
  void checkUnused(String virtualAddress, String own);

  /** Writes atomically, with mode 600. The directory must exist. */
  void write(Path file, String text) throws IOException;

  Instant now();

  /** Returns the time since the command began, from the monotonic clock. */
  Duration elapsed();

  /** Returns the clock that pauses between polls. */
  Time monotonicClock();
}
