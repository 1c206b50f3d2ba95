package dev.keelson.bench.kube;

import dev.keelson.bench.load.HttpScript;
import dev.keelson.bench.peer.ApiServers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.Stream;

/** Creates the objects that a workload needs. */
final class Setup {
  private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/";
  private static final String ROLE = """
      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"Role","metadata":{"name":"reader"},
      "rules":[{"apiGroups":[""],"resources":["configmaps"],"verbs":["get","list"]}]}""";
  private static final String CONFIG_MAP = """
      {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"read"},"data":{"value":"%s"}}"""
      .formatted("x".repeat(480));
  private static final String BINDING = """
      {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"RoleBinding","metadata":{"name":"reader"},
      "roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"Role","name":"reader"},
      "subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"reader"}]}""";

  private static final Duration SETUP_TIMEOUT = Duration.ofMinutes(2);

  private Setup() {}

  /** Waits for the namespace default, and creates the user reader's Role and a ConfigMap in it. */
  static void grantReader(ApiServers servers) throws IOException, InterruptedException {
    var namespace = Request.get(ApiServers.ADMIN, "/api/v1/namespaces/default");
    send(servers, "creating the reader's role", List.of(namespace,
        Request.post(ApiServers.ADMIN, RBAC + "roles", ROLE),
        Request.post(ApiServers.ADMIN, RBAC + "rolebindings", BINDING),
        Request.post(ApiServers.ADMIN, Scripts.CONFIG_MAPS, CONFIG_MAP)));
  }

  static void grantClusterAdmin(ApiServers servers, String... users) throws IOException, InterruptedException {
    send(servers, "binding cluster-admin", Stream.of(users).map(user -> Request.post(ApiServers.ADMIN,
        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", adminBinding(user))).toList());
  }

  private static String adminBinding(String user) {
    return """
        {"apiVersion":"rbac.authorization.k8s.io/v1","kind":"ClusterRoleBinding","metadata":{"name":"bench-%s"},
        "roleRef":{"apiGroup":"rbac.authorization.k8s.io","kind":"ClusterRole","name":"cluster-admin"},
        "subjects":[{"apiGroup":"rbac.authorization.k8s.io","kind":"User","name":"%s"}]}""".formatted(user, user);
  }

  /** Sends the requests in order. Only the first is retried until it succeeds. */
  private static void send(ApiServers servers, String title, List<byte[]> all)
      throws IOException, InterruptedException {
    var requests = new ArrayDeque<>(all);
    var script = new HttpScript() {
      private boolean ready;

      @Override
      public boolean done() {
        return requests.isEmpty();
      }

      @Override
      public byte[] next() {
        return requests.getFirst();
      }

      @Override
      public boolean accepts(int status, int bodyBytes) {
        if (status >= 300) {
          return !ready;
        }
        ready = true;
        requests.removeFirst();
        return true;
      }
    };
    ApiLoads.of(title, servers, 1, _ -> script).runToCompletion(servers.target(), SETUP_TIMEOUT);
  }
}
