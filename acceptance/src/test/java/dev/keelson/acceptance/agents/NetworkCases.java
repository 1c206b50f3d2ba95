package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** Host ports, cluster DNS and the rules of services. */
abstract class NetworkCases {
  /** Prints the manifest of another pod network. */
  static final String STAND_IN =
      "sed s,KUBECTL_PATH,$(type -P kubectl), acceptance/src/test/resources/networks/stand-in.yaml";
  private static final String LOOKUP = "nslookup -type=a kubernetes.default.svc.cluster.local";
  private static final String WEB = "mkdir /www; hostname >/www/index.html; httpd -f -h /www -p ";

  private final ThreeNodes nodes;

  NetworkCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  /** Runs a case in a namespace of its own. */
  private void in(String namespace, Runnable steps) {
    nodes.succeeds("kubectl create namespace " + namespace);
    try {
      nodes.until("serviceaccount/default", "kubectl -n " + namespace + " get serviceaccount default -o name");
      steps.run();
    } finally {
      nodes.succeeds("kubectl delete namespace " + namespace);
    }
  }

  private void apply(String namespace, String yaml) {
    nodes.succeeds("kubectl -n " + namespace + " apply -f - <<'END'\n---\n" + yaml + "\nEND");
  }

  private void pod(String namespace, String name, String spec, String command, String ports) {
    apply(namespace, """
        {apiVersion: v1, kind: Pod, metadata: {name: %s, labels: {app: %1$s}},
         spec: {%s, terminationGracePeriodSeconds: 0,
           containers: [{name: main, image: "busybox:1.36", command: [sh, -c, "%s"], ports: [%s]}]}}"""
        .formatted(name, spec, command, ports));
  }

  private void awaitPods(String namespace) {
    nodes.succeeds("kubectl -n " + namespace + " wait --for=condition=Ready --timeout=300s pods --all");
  }

  private String address(int node) {
    return nodes.succeeds("kubectl get node node" + node + " -o jsonpath='{.status.addresses[0].address}'");
  }

  private void awaitWarning(String namespace, String reason, String object) {
    nodes.until(object, "kubectl -n " + namespace + " get events --field-selector type=Warning,reason=" + reason
        + " -o jsonpath='{.items[0].involvedObject.name}'");
  }

  @Test
  void pods_use_port_53_of_their_node_and_take_neither_dns_nor_the_agents_port() {
    in("ports", () -> {
      pod("ports", "mapped", "nodeName: node1", WEB + 80, "{containerPort: 80, hostPort: 53},"
          + " {containerPort: 53, hostPort: 53, protocol: UDP}, {containerPort: 81, hostPort: 10250}");
      pod("ports", "direct", "nodeName: node2, hostNetwork: true, dnsPolicy: ClusterFirstWithHostNet", WEB + 53, "");
      awaitPods("ports");
      nodes.until("mapped", "curl -sSf -m 5 http://" + address(1) + ":53");
      nodes.until("node2", "curl -sSf -m 5 http://" + address(2) + ":53");
      nodes.succeeds("kubectl -n ports exec mapped -- " + LOOKUP);
      nodes.succeeds("kubectl -n ports exec direct -- " + LOOKUP);
      awaitWarning("ports", "HostPortReserved", "mapped");
    });
  }

  @Test
  void another_pod_network_is_ignored_and_reported() {
    nodes.succeeds(STAND_IN + " | sed 's/^      hostNetwork: true/&\\n      nodeName: node2/' | kubectl apply -f -");
    try {
      nodes.untilContains("Ignoring 05-stand-in.conflist", "kubectl get events"
          + " --field-selector reason=CNIConfigIgnored,involvedObject.name=node2");
      pod("stand-in", "new", "nodeName: node2, serviceAccountName: network", "sleep 3600", "");
      nodes.untilContains("Name:", "kubectl -n stand-in exec new -- " + LOOKUP);
      assertEquals("", nodes.succeeds("./dev node 2 ip -o link | sed -n /stand-in0/p"));
    } finally {
      nodes.succeeds(STAND_IN + " | kubectl delete -f - && ./dev node 2 rm -rf /run/stand-in /opt/cni/bin/stand-in"
          + " /etc/cni/net.d/05-stand-in.conflist");
    }
  }

  @Test
  void dns_answers_while_the_agent_restarts() {
    in("restart", () -> {
      // A slow answer is no failure on a busy machine. A closed port is: nslookup reports it on standard error.
      var lookUp = LOOKUP.replace("nslookup", "nslookup -timeout=30");
      pod("restart", "client", "nodeName: node2",
          "while :; do " + lookUp + " >/answer && echo found || { echo failed; cat /answer; }; sleep 0.2; done", "");
      nodes.until("found", "kubectl -n restart logs --tail=1 client");
      var server = nodes.succeeds("./dev node 2 pgrep -f 'program[.]DnsMain'").strip();
      nodes.succeeds("./dev node 2 kill -9 $(./dev node 2 pgrep -of 'Main [a]gent')");
      nodes.until("replaced", "./dev node 2 test ! -d /proc/" + server + " && echo replaced");
      nodes.untilContains("Name:", "kubectl -n restart exec client -- " + LOOKUP);
      assertEquals("found\n", nodes.succeeds("kubectl -n restart logs client | sort -u"));
    });
  }

  @Test
  void a_service_neither_stops_the_rules_nor_captures_foreign_addresses() {
    in("claims", () -> {
      pod("claims", "owner", "nodeName: node1", WEB + 80, "");
      pod("claims", "tenant", "nodeName: node2", WEB + 80, "");
      apply("claims", """
          {apiVersion: v1, kind: Service, metadata: {name: owner}, spec: {type: LoadBalancer, selector: {app: owner},
            ports: [{port: 80}], loadBalancerSourceRanges: [172.0.0.0/8, " 10.0.0.0/8 "]}}""");
      // The agent's IsolationTest has the rules for such a range that an earlier release has stored.
      var refused = nodes.run("kubectl -n claims patch service owner"
          + " -p '{\"spec\": {\"loadBalancerSourceRanges\": [\"172.0.0.0/08\"]}}'");
      assertTrue(refused.err().contains("must not have leading 0s"), refused::err);
      awaitPods("claims");
      var ingress = "kubectl -n claims get service owner -o jsonpath='{.status.loadBalancer.ingress[0].ip}'";
      nodes.until("owner", "curl -sSf -m 5 http://$(" + ingress + ")");
      var balancer = nodes.succeeds(ingress);
      apply("claims", """
          {apiVersion: v1, kind: Service, metadata: {name: a-tenant}, spec: {selector: {app: tenant},
            externalIPs: [%s, %s], ports: [{name: web, port: 80}, {name: agent, port: 10250, targetPort: 80}]}}"""
          .formatted(balancer, address(2)));
      nodes.until("tenant", "curl -sSf -m 5 http://" + address(2));
      awaitWarning("claims", "AddressIgnored", "a-tenant");
      assertEquals("owner\n", nodes.succeeds("curl -sSf -m 60 http://" + balancer));
      assertEquals("tenant\n", nodes.succeeds("kubectl -n claims exec tenant -- hostname"));
    });
  }
}
