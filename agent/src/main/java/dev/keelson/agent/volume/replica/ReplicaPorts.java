package dev.keelson.agent.volume.replica;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.data.Replica.Endpoint;
import dev.keelson.orchestrator.volume.data.Replicas;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Gives each of this node's copies a port, which is also its minor number. The records keep them. Thread-safe. */
final class ReplicaPorts {
  private final String node;
  private final Supplier<List<PersistentVolume>> volumes;
  private final Map<String, Integer> reserved = new HashMap<>();

  ReplicaPorts(String node, Supplier<List<PersistentVolume>> volumes) {
    this.node = node;
    this.volumes = volumes;
  }

  /** Returns the same port until it is released. */
  synchronized int reserve(String volume) throws IOException {
    var known = reserved.get(volume);
    if (known != null) {
      return known;
    }
    var taken = new HashSet<>(reserved.values());
    taken.addAll(DrbdStatus.read().keySet());
    volumes.get().stream().flatMap(each -> Replicas.of(each).flatMap(replicas -> replicas.copyOn(node)).stream())
        .forEach(copy -> taken.add(copy.endpoint().port()));
    int port = IntStream.rangeClosed(Endpoint.PORT_MIN, Endpoint.PORT_MAX)
        .filter(each -> !taken.contains(each) && isFree(each)).findFirst()
        .orElseThrow(() -> new IOException("the TCP ports " + Endpoint.PORT_MIN + " to " + Endpoint.PORT_MAX
            + " are all in use; move copies to other nodes"));
    reserved.put(volume, port);
    return port;
  }

  synchronized void release(String volume) {
    reserved.remove(volume);
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
