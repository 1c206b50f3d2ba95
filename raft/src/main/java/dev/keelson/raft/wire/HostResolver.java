package dev.keelson.raft.wire;

import dev.keelson.base.worker.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Resolves host names away from the loop, where a slow name server would stop the heartbeats. Thread-safe. */
final class HostResolver {
  /** Blocks, and returns at least one address. */
  @FunctionalInterface
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final Resolver resolver;
  /** One lookup at a time for each name, which bounds the number of threads. */
  private final Map<String, CompletableFuture<List<InetAddress>>> running = new ConcurrentHashMap<>();

  HostResolver(Resolver resolver) {
    this.resolver = resolver;
  }

  CompletableFuture<List<InetAddress>> resolve(String host) {
    try {
      return CompletableFuture.completedFuture(List.of(InetAddress.ofLiteral(host)));
    } catch (IllegalArgumentException _) {
      var lookup = new CompletableFuture<List<InetAddress>>();
      var earlier = running.putIfAbsent(host, lookup);
      if (earlier != null) {
        return earlier;
      }
      // The system's resolver would pin a virtual thread's carrier.
      Threads.startPlatform("resolve-" + host, () -> lookUp(host, lookup));
      return lookup;
    }
  }

  private void lookUp(String host, CompletableFuture<List<InetAddress>> lookup) {
    try {
      List<InetAddress> found = List.of(resolver.resolve(host));
      running.remove(host);
      lookup.complete(found);
    } catch (UnknownHostException | RuntimeException failed) {
      running.remove(host);
      lookup.completeExceptionally(failed);
    }
  }
}
