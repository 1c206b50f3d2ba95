package dev.keelson.bench.kube;

import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;

/**
 * Watches all Nodes, Services and EndpointSlices for some nodes, as their real agents would. It discards the events,
 * because parsing them would take the server's cores. Only the main thread calls it.
 */
final class AgentWatches implements AutoCloseable {
  static final int AGENTS = 10;
  private static final List<String> RESOURCES =
      List.of("/api/v1/nodes", "/api/v1/services", "/apis/discovery.k8s.io/v1/endpointslices");
  private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

  private final List<HttpsTransport> connections = new ArrayList<>();
  private final List<Worker> workers = new ArrayList<>();
  private final LongAdder receivedBytes = new LongAdder();
  private final Consumer<String> progress;

  AgentWatches(Kubeconfig server, Consumer<String> progress) {
    this.progress = progress;
    for (int agent = 0; agent < AGENTS; agent++) {
      var connection = new HttpsTransport(server, "kubelet");
      connections.add(connection);
      RESOURCES.forEach(resource ->
          workers.add(Workers.SYSTEM.named("agent-watch").repeat(RETRY_DELAY, () -> watch(connection, resource))));
    }
  }

  /** Without a resource version, a watch begins with all objects, like an agent's list. */
  private void watch(Transport connection, String resource) {
    try {
      var response = connection.open(new Transport.Request("GET", resource + "?watch=true", "", new byte[0]));
      if (response.status() == 200) {
        discard(response.body());
      } else {
        progress.accept("  a watch of %s got status %d".formatted(resource, response.status()));
        response.body().close();
      }
    } catch (IOException | Unreachable _) {
      // The server is restarting.
    }
  }

  private void discard(InputStream events) throws IOException {
    try (events) {
      var buffer = new byte[16 << 10];
      for (int count = events.read(buffer); count >= 0; count = events.read(buffer)) {
        receivedBytes.add(count);
      }
    }
  }

  long bytesPerAgent() {
    return receivedBytes.sum() / AGENTS;
  }

  @Override
  public void close() {
    workers.forEach(Worker::cancel);
    connections.forEach(HttpsTransport::close);
  }
}
