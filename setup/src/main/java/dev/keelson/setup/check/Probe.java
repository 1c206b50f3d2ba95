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

  /** What a program prints; empty if it is missing, fails or does not finish. */
  Optional<String> output(String... command) throws InterruptedException;

  /** The process that prevents listening there, such as {@code etcd (pid 512)}; empty if the port is free. */
  Optional<String> listener(InetSocketAddress address);

  /** The file system of an existing path. */
  Disk disk(Path path) throws IOException;

  /** Whether the kernel considers its clock synchronised. */
  boolean isClockSynchronized() throws IOException;

  /** May be called by several threads. */
  Reach connect(String host, int port);

  /** How far this machine's clock is at least ahead of an HTTPS server's; empty if the server does not say. */
  Optional<Duration> clockAhead(String url) throws InterruptedException;
}
