package dev.keelson.bench.kube;

import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Counts the nodes whose heartbeats the node controller has ever found overdue. Thread-safe. */
final class SilentNodes implements AutoCloseable {
  private final HttpsTransport connection;
  private final TypedInformer<Node> nodes;
  private final Set<String> names = ConcurrentHashMap.newKeySet();

  SilentNodes(Kubeconfig server) {
    connection = new HttpsTransport(server, "bench-nodes");
    nodes = TypedInformer.start(new RestClient(connection), Node.TYPE, Selection.ALL, new SplittableRandom());
    var _ = nodes.listen((_, after) -> after.filter(SilentNodes::isSilent).map(Node::name).ifPresent(names::add));
    nodes.synced().orTimeout(2, TimeUnit.MINUTES).join();
  }

  private static boolean isSilent(Node node) {
    return node.status().condition("Ready").filter(ready -> ready.status().equals("Unknown")).isPresent();
  }

  int count() {
    return names.size();
  }

  @Override
  public void close() {
    nodes.close();
    connection.close();
  }
}
