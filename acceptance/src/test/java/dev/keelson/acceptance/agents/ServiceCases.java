package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import org.junit.jupiter.api.Test;

/** Services, load balancers and network policies, as their clients see them. */
abstract class ServiceCases {
  private final ThreeNodes nodes;

  ServiceCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void a_policy_lets_in_whom_it_names_and_nobody_else() {
    nodes.succeeds("kubectl create deployment shut --image=nginx --replicas=3"
        + " && kubectl run friend --image=busybox --labels=role=friend --command -- sleep 3600"
        + " && kubectl run stranger --image=busybox --command -- sleep 3600"
        + " && kubectl rollout status deployment/shut --timeout=300s"
        + " && kubectl wait --for=condition=Ready pod/friend pod/stranger --timeout=300s");
    var ask = "for ip in $(kubectl get pods -l app=shut -o jsonpath='{.items[*].status.podIP}'); do"
        + " printf 'GET / HTTP/1.0\\r\\n\\r\\n' | kubectl exec -i %s -- nc -w 3 $ip 80 | grep Welcome >/dev/null"
        + " && echo in || echo out & done | sort | uniq -c";
    nodes.until("3 in", ask.formatted("stranger"));
    nodes.succeeds("""
        kubectl apply -f - <<'END'
        apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: shut}
        spec:
          podSelector: {matchLabels: {app: shut}}
          ingress: [{from: [{podSelector: {matchLabels: {role: friend}}}], ports: [{port: 80}]}]
        END""");
    nodes.until("3 out", ask.formatted("stranger"));
    nodes.until("3 in", ask.formatted("friend"));
  }

  @Test
  void a_service_answers_by_ipv6_too_if_it_wants() {
    nodes.succeeds("kubectl create deployment both --image=nginx --replicas=2"
        + " && kubectl expose deployment both --port=80 --type=NodePort"
        + " && kubectl patch service both -p '{\"spec\": {\"ipFamilyPolicy\": \"PreferDualStack\"}}'");
    nodes.untilContains("Welcome to nginx!",
        "curl -s -m 5 http://$(kubectl get service both -o jsonpath='{.spec.clusterIPs[0]}')");
    assumeFalse(nodes.run("ip -6 route show fd00:$(echo $KEELSON_NETWORK | tr . :)::/64").out().isBlank(),
        "this machine has no IPv6");
    nodes.untilContains("Welcome to nginx!",
        "curl -s -m 5 http://[$(kubectl get service both -o jsonpath='{.spec.clusterIPs[1]}')]");
    nodes.untilContains("Welcome to nginx!", "curl -s -m 5 http://[fd00:$(echo $KEELSON_NETWORK | tr . :)::12]:"
        + "$(kubectl get service both -o jsonpath='{.spec.ports[0].nodePort}')");
  }

  @Test
  void a_load_balancer_has_an_address_on_the_nodes_network() {
    nodes.succeeds("kubectl create deployment front --image=nginx --replicas=2"
        + " && kubectl expose deployment front --port=80 --type=LoadBalancer"
        + " && kubectl rollout status deployment/front --timeout=300s");
    nodes.untilContains("Welcome to nginx!",
        "curl -s -m 5 http://$(kubectl get service front -o jsonpath='{.status.loadBalancer.ingress[0].ip}')");
  }

  /** It runs from its source, which no other build looks at. */
  @Test
  void the_benchmark_of_services_says_what_it_measures() {
    var table = nodes.succeeds("KEELSON_JAVA_HOME=" + System.getProperty("java.home")
        + " bench/run proxy --services=20");
    assertEquals(8, table.lines().count(), table);
  }
}
