package dev.keelson.setup.check;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** What the checks need from the operating system, apart from files. No method changes anything. */
public interface Probe {
  /** The result of a TCP connection attempt. */
  enum Reach {
    OPEN,
    REFUSED,
    /** No response, or no route. */
    BLOCKED,
    UNKNOWN_HOST
  }

  /** A file system, with its sizes in bytes. */
  record Disk(String type, long size, long available) {}

  boolean isRoot() throws IOException;

  /** Whether a program of that name is on the search path, or at that absolute path. */
  boolean hasProgram(String program);

  /** Runs a program and returns its output; empty if it is missing, fails or does not finish. */
  Optional<String> output(String... command) throws InterruptedException;

  /** The process that prevents listening there, such as {@code etcd (pid 512)}; empty if the port is free. */
  Optional<String> portOwner(InetSocketAddress address);

  /** The file system of an existing path. */
  Disk disk(Path path) throws IOException;

  boolean isClockSynchronized() throws IOException;

  /** Tries to open a TCP connection. Thread-safe. */
  Reach connect(String host, int port);

  /** Returns a lower bound of how far this clock is ahead of an HTTPS server's; empty if the server sends no time. */
  Optional<Duration> clockAhead(String url) throws InterruptedException;
}
