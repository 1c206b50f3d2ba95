package dev.keelson.bench.kube;

import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.informer.Informer;
import dev.keelson.orchestrator.client.informer.Listener;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Lists and watches the pods of each hollow node separately, as real agents do. The hollow nodes themselves share one
 * watch, which would spare the server this work. Only the main thread uses it.
 */
final class NodeWatches implements AutoCloseable {
  /** Below the number of streams that servers allow on a connection. */
  private static final int NODES_PER_CONNECTION = 50;

  private final List<HttpsTransport> connections = new ArrayList<>();
  private final List<Informer> informers = new ArrayList<>();

  NodeWatches(Kubeconfig server, int nodes, Listener listener) {
    var random = new SplittableRandom();
    for (int node = 0; node < nodes; node++) {
      if (node % NODES_PER_CONNECTION == 0) {
        connections.add(new HttpsTransport(server, "kubelet"));
      }
      var informer = Informer.start(new RestClient(connections.getLast()), ResourceTypes.PODS,
          Selection.ofFields("spec.nodeName=hollow-" + (node + 1)), random.split());
      var _ = informer.listen(listener); // ends with the informer
      informers.add(informer);
    }
  }

  @Override
  public void close() {
    informers.forEach(Informer::close);
    connections.forEach(HttpsTransport::close);
  }
}
