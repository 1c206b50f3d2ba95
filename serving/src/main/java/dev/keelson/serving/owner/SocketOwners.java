package dev.keelson.serving.owner;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checks whether the client of a connection is a process of the host that runs as one of the given users. The socket's
 * uid is not enough: a pod with {@code hostNetwork} may have any. Blocks for milliseconds. Immutable.
 */
public final class SocketOwners {
  /** Container runtimes, which connect to any host port for a port-forward to a pod with {@code hostNetwork}. */
  private static final Set<String> RUNTIMES = Set.of("containerd", "crio", "cri-dockerd");

  private final ProcessFiles host;
  private final Predicate<ProcessFiles> isRelay;

  /** @param host the directory in {@code /proc} of a process whose namespaces are those of the host */
  public SocketOwners(Path host) {
    this(new ProcessFiles(host), _ -> false);
  }

  private SocketOwners(ProcessFiles host, Predicate<ProcessFiles> isRelay) {
    this.host = host;
    this.isRelay = isRelay;
  }

  /** Returns a copy that never trusts this process, because it connects on behalf of others. */
  public SocketOwners exceptProcess(long pid) {
    return new SocketOwners(host, isRelay.or(process -> process.directory().endsWith(Long.toString(pid))));
  }

  /** The caller must check afterwards that its own socket is still connected: another client may reuse the port. */
  public boolean isOneOf(Set<Long> uids, Connection connection) throws IOException {
    var tables = host.directory().resolve("net");
    var socket = ClientSocket.find(tables, connection);
    if (socket.isEmpty()) { // the kernel may skip a line while other sockets close
      socket = ClientSocket.find(tables, connection);
    }
    return socket.isPresent() && uids.contains(socket.get().uid()) && isHeldOnHost(socket.get());
  }

  private boolean isHeldOnHost(ClientSocket socket) throws IOException {
    var processes = newestFirst();
    boolean mayBeHidden = false;
    for (var process : processes) {
      try {
        if (process.uid() == socket.uid() && process.holds(socket)) {
          // A server connects for users of its API, as for pods/proxy. It never needs a client port itself.
          return !process.isInContainer(host) && !RUNTIMES.contains(process.name()) && !isRelay.test(process)
              && !process.isServer();
        }
      } catch (AccessDeniedException _) {
        mayBeHidden = true;
      } catch (IOException _) {
        // It has exited.
      }
    }
    // A server that is not root cannot see root's files. The client is on the host if it can be nowhere else.
    return mayBeHidden && processes.stream().noneMatch(this::mayBeContainerOnHostNetwork);
  }

  private boolean mayBeContainerOnHostNetwork(ProcessFiles process) {
    try {
      return process.sharesNetwork(host) && process.isInContainer(host);
    } catch (IOException failed) {
      return !(failed instanceof NoSuchFileException) && Files.exists(process.directory());
    }
  }

  private List<ProcessFiles> newestFirst() throws IOException {
    try (var entries = Files.list(host.directory().resolveSibling(""))) {
      return entries.filter(entry -> Character.isDigit(entry.getFileName().toString().charAt(0)))
          .map(ProcessFiles::new).toList().reversed();
    }
  }
}
