package dev.keelson.agent.hollow;

import dev.keelson.orchestrator.client.Transport;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Uses several connections in turn, because each carries a limited number of concurrent requests. Thread-safe. */
public final class RoundRobinTransport implements Transport {
  private final List<Transport> connections;
  private final AtomicInteger sent = new AtomicInteger();

  public RoundRobinTransport(List<? extends Transport> connections) {
    this.connections = List.copyOf(connections);
  }

  @Override
  public Response send(Request request) {
    return connections.get(Math.floorMod(sent.getAndIncrement(), connections.size())).send(request);
  }

  @Override
  public StreamingResponse open(Request request) {
    return connections.getFirst().open(request);
  }
}
