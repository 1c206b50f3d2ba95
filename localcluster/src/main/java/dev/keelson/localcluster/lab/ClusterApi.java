package dev.keelson.localcluster.lab;

import dev.keelson.base.UserError;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.https.HttpsTransport;
import dev.keelson.orchestrator.client.https.Kubeconfig;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.io.IOException;
import java.util.List;

/** Calls the API servers of the local cluster, whatever context the learner has selected. */
record ClusterApi(LocalCluster cluster) {
  boolean isReady(int index) throws IOException {
    try (var server = connect(index)) {
      return server.send(new Transport.Request("GET", "/readyz", "", new byte[0])).status() == 200;
    } catch (Unreachable _) {
      return false;
    }
  }

  /** Lists objects through the first running node. */
  <T extends ApiObject> List<T> list(ObjectType<T> type) throws IOException {
    var nodes = cluster.nodes();
    return list(type, nodes.indexOf(firstRunning(nodes)));
  }

  <T extends ApiObject> List<T> list(ObjectType<T> type, int index) throws IOException {
    try (var server = connect(index)) {
      return new RestClient(server).list(type, Selection.ALL);
    }
  }

  /** Requires that the first node is running. */
  void createAdminUser() throws IOException {
    try (var server = connect(0)) {
      AdminUser.create(new RestClient(server));
    }
  }

  static LocalCluster.Node firstRunning(List<LocalCluster.Node> nodes) {
    return nodes.stream().filter(LocalCluster.Node::isRunning).findFirst()
        .orElseThrow(() -> new UserError("the cluster is not running: start it with \"minikube start\""));
  }

  private HttpsTransport connect(int index) throws IOException {
    var file = Kubeconfig.read(cluster.layout().kubeconfig(index));
    return new HttpsTransport(new Kubeconfig(cluster.layout().apiUrl(index), file.tls(), file.token()), "keelson");
  }
}
