package dev.keelson.orchestrator.controller.machine;

import dev.keelson.orchestrator.client.liveness.Reachability;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Consumer;

/** A server's access to other machines. Thread-safe; the methods block. */
public interface Peers {
  /** Reports the result of a probe, and returns when the connection, if there is one, breaks. */
  void watch(InetSocketAddress address, Duration timeout, Consumer<Reachability> result);

  /** Asks the agent of {@code peer} to probe {@code node}. */
  Reachability requestProbe(String peer, String node);

  /** Whether this server leads a majority of the store, and has lost a member on that node. */
  boolean isMemberDown(Node node);

  boolean isThisMachine(InetAddress address);
}
