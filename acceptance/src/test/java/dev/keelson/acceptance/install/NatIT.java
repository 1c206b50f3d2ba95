package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.NatCluster.BEHIND_ROUTER;
import static dev.keelson.acceptance.install.NatCluster.MACHINES;
import static dev.keelson.acceptance.install.NatCluster.ROUTER;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** A {@link NatCluster}, with the pod and Service {@code on-mN} for each machine. */
@Tag("sites")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class NatIT {
  private static final String PAGE = "Welcome to nginx!";

  private Site site;
  private NatCluster cluster;
  private Shell server;

  @BeforeAll
  void start() {
    Site.assumePossible();
    site = Site.inNamespaces("nat");
    cluster = new NatCluster(site);
    server = cluster.server();
    MACHINES.forEach(this::createPod);
    server.succeeds("kubectl wait pods --all --for=condition=Ready --timeout=5m");
  }

  private void createPod(int number) {
    server.succeeds("""
        kubectl apply -f - <<END
        apiVersion: v1
        kind: Pod
        metadata: {name: on-m%1$d, labels: {app: on-m%1$d}}
        spec:
          nodeName: m%1$d
          containers:
            - {name: client, image: "busybox:1.36", command: [sh, -c, "echo started on m%1$d; exec sleep 1d"]}
            - {name: web, image: "nginx:1.27"}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: on-m%1$d}
        spec: {selector: {app: on-m%1$d}, ports: [{port: 80}]}
        END
        """.formatted(number));
  }

  @AfterAll
  void close() {
    if (site != null) {
      site.close();
    }
  }

  @Test
  @Order(1)
  void nodes_that_nobody_can_dial_are_recognized_and_get_certificates() {
    assertNotEquals(0, server.run("timeout 2 bash -c ': </dev/tcp/192.168.7.2/10250'").exit());
    server.until("m2 m3", "keelson status | awk '/Ready,BehindNAT/ { print $1 }' | xargs");
    server.until(ROUTER, "kubectl get nodes -o jsonpath='{..addresses[?(@.type==\"ExternalIP\")].address}'");
    server.until("3", "kubectl get nodes -o yaml | grep -c 'verify-serving-certificate: \"true\"'");
    site.machine(2).untilContains(ROUTER, "openssl x509 -noout -text -in /var/lib/keelson-agent/pki/serving.pem");
  }

  @Test
  @Order(2)
  void logs_exec_port_forward_and_top_use_the_tunnel_only_where_it_is_needed() {
    for (int number : MACHINES) {
      server.until("started on m" + number, "kubectl logs -c client on-m" + number);
      server.until("hello", "echo hello | kubectl exec -i -c client on-m" + number + " -- cat");
      server.untilContains(PAGE, """
          kubectl port-forward --address=127.0.0.1 on-m%1$d 808%1$d:80 >&2 &
          trap "kill $!" EXIT
          curl -fsS -m 30 --retry 20 --retry-delay 1 --retry-connrefused http://127.0.0.1:808%1$d""".formatted(number));
      server.untilContains("Mi", "kubectl top node --no-headers m" + number);
      server.untilContains("Mi", "kubectl top pod --no-headers on-m" + number);
      // Each exec has a connection of its own.
      server.until(BEHIND_ROUTER.contains(number) ? "tunnel" : "direct", """
          dials() { kubectl get --raw /metrics | grep ^keelson_node_tunnel_dials_total; }
          before=$(dials); kubectl exec -c client on-m%d -- true; after=$(dials)
          [ "$before" = "$after" ] && echo direct || echo tunnel""".formatted(number));
    }
  }

  @Test
  @Order(3)
  void all_pods_reach_each_other_by_name() {
    awaitPodsConnected();
    assertEquals(ROUTER + " " + ROUTER, endpoints(1));
    assertEquals("10.0.0.1 192.168.7.2", endpoints(3), "neighbours do not go through their router");
  }

  @Test
  @Order(4)
  void a_volume_is_not_moved_behind_the_router() {
    server.succeeds(VolumeCluster.applyClaim("data", "local", "64Mi")
        + VolumeCluster.applyPod("data").replace("spec:\n", "spec:\n  nodeSelector: {kubernetes.io/hostname: m1}\n")
        + "kubectl wait pod data --for=condition=Ready --timeout=5m; kubectl delete pod data");
    server.refuses("node m2 is behind NAT", "keelson volumes move default/data m2");
    server.succeeds("kubectl delete pvc data");
  }

  @Test
  @Order(5)
  void everything_recovers_after_the_router_has_forgotten_its_connections() {
    site.outside().succeeds("conntrack -F");
    awaitPodsConnected();
    server.until("healthy", "keelson status >&2; echo healthy");
    assertEquals("", server.succeeds("kubectl get events -A -o name --field-selector=reason=MachineLost"));
  }

  @Test
  @Order(50)
  void an_image_that_is_loaded_on_the_server_reaches_all_nodes() throws IOException {
    new SharedImageCases(site, cluster).loadAndReplace();
  }

  @Test
  @Order(51)
  void an_image_that_is_loaded_on_a_node_stays_there() throws IOException {
    new SharedImageCases(site, cluster).loadOnNode();
  }

  @Test
  @Order(52)
  void a_later_server_and_a_later_node_get_the_image() {
    new SharedImageCases(site, cluster).joinLater();
  }

  @Test
  @Order(53)
  void a_removed_image_is_deleted_from_servers_and_nodes() {
    new SharedImageCases(site, cluster).remove();
  }

  /** The server's pod begins, so only keepalives can have opened the router. */
  private void awaitPodsConnected() {
    for (int from : MACHINES) {
      MACHINES.stream().filter(to -> to != from).forEach(to -> server.untilContains(PAGE,
          "timeout 60 kubectl exec -c client on-m%d -- timeout 10 wget -qO- http://on-m%d".formatted(from, to)));
    }
  }

  private String endpoints(int number) {
    return site.machine(number).succeeds("wg show keelson-wg endpoints | cut -f2 | cut -d: -f1 | sort | xargs").strip();
  }
}
