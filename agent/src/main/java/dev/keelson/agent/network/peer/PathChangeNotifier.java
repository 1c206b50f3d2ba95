package dev.keelson.agent.network.peer;

import dev.keelson.agent.network.peer.PeerMonitor.Verdicts;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Notifies a listener of the nodes at both ends of each path that has just broken or recovered. Watches on an API
 * server there may stall without an error: the server may have lost the store's leader, and after a partition, TCP may
 * wait for many seconds before it retransmits. {@link PeerMonitor} calls it under its lock.
 */
public final class PathChangeNotifier implements Consumer<Verdicts> {
  private final String self;
  private final Consumer<Set<String>> listener;
  private Set<String> silent = Set.of();

  public PathChangeNotifier(String self, Consumer<Set<String>> listener) {
    this.self = self;
    this.listener = listener;
  }

  @Override
  public void accept(Verdicts now) {
    var broken = now.silentNodes().stream().filter(node -> !silent.contains(node));
    var recovered = silent.stream().filter(now.respondingNodes()::contains);
    var ends = Stream.concat(broken, recovered).flatMap(peer -> Stream.of(self, peer)).collect(Collectors.toSet());
    silent = now.silentNodes();
    if (!ends.isEmpty()) {
      listener.accept(ends);
    }
  }
}
