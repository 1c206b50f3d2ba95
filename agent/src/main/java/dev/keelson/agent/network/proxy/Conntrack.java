package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.RawIp;
import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists and deletes entries of the kernel's connection tracking. Thread-safe; blocks. */
record Conntrack(Tools tools) {
  private static final Logger LOG = LoggerFactory.getLogger(Conntrack.class);

  /**
   * The TCP states to list; most entries of a busy node are closed. An entry that is half closed, as when a client has
   * given up, would route the next connection from the same port to its endpoint.
   */
  private static final List<String> OPEN_STATES = List.of("ESTABLISHED", "SYN_SENT", "FIN_WAIT", "CLOSE_WAIT");

  /**
   * Deletes the entries that these arguments select, which resets TCP connections: the client's next packet is rejected
   * or reaches another endpoint. A client that only waits for a response would never send one, so a challenge packet
   * provokes it.
   */
  void deleteEntries(List<String> flow) throws InterruptedException {
    try {
      var deleted = tools.run(Stream.concat(Stream.of("conntrack"), flow.stream()).toArray(String[]::new));
      TrackedConnection.parse(deleted).filter(TrackedConnection::established).forEach(this::challenge);
    } catch (ToolFailure failed) {
      // conntrack also fails when no entry matches.
      if (!failed.toString().contains(" 0 flow entries")) {
        LOG.warn("Failed to delete conntrack entries; traffic may still go to removed endpoints: {}",
            failed.getMessage());
      }
    }
  }

  private void challenge(TrackedConnection connection) {
    try {
      tools.runInNamespace(() -> {
        RawIp.send(connection.client().getAddress(), connection.challenge());
        return connection;
      });
    } catch (IOException failed) {
      LOG.debug("Failed to reset the connection of {}: {}", connection.client(), failed.getMessage());
    }
  }

  /** Resets the TCP connections to these endpoints, and lets attempts to connect choose another one. */
  void disconnect(Family family, Predicate<InetSocketAddress> endpoints) throws InterruptedException {
    var selection = List.of("-f", family == Family.IPV4 ? "ipv4" : "ipv6", "-p", "tcp", "--dst-nat");
    var used = listOpen(selection).map(TrackedConnection::endpoint).filter(endpoints).distinct().toList();
    for (var endpoint : used) {
      deleteEntries(words(List.of("-D"), selection, "--reply-src", endpoint.getAddress().getHostAddress(),
          "--reply-port-src", Integer.toString(endpoint.getPort())));
    }
  }

  /** The kernel dumps its whole table for any state, so one listing serves all. */
  private Stream<TrackedConnection> listOpen(List<String> selection) throws InterruptedException {
    try {
      return TrackedConnection.parse(tools.readLines(line -> OPEN_STATES.stream().anyMatch(line::contains),
          words(List.of("conntrack", "-L"), selection).toArray(String[]::new)));
    } catch (ToolFailure failed) {
      LOG.warn("Failed to list conntrack entries; connections to unreachable pods may hang: {}", failed.getMessage());
      return Stream.empty();
    }
  }

  private static List<String> words(List<String> command, List<String> selection, String... extra) {
    return Stream.of(command, selection, List.of(extra)).flatMap(List::stream).toList();
  }
}
