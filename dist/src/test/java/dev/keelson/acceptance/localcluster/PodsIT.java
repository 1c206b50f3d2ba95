package dev.keelson.acceptance.localcluster;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Ports;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;

/** Three nodes, real containers and an unmodified kubectl. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class PodsIT {
  /** A pod with a claim, in which it notes each of its starts. */
  private static final String STATEFUL = """
      kubectl apply -f - <<'END' && kubectl rollout status statefulset/%1$s --timeout=300s
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: %1$s}
      spec:
        serviceName: %1$s
        selector: {matchLabels: {app: %1$s}}
        template:
          metadata: {labels: {app: %1$s}}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: c
              image: busybox
              command: [sh, -c, "date >> /data/starts; sleep 3600"]
              volumeMounts: [{name: data, mountPath: /data}]
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
      END""";

  private static final String RUN_ON_NODE_2 = "kubectl run %s --image=busybox"
      + " --overrides='{\"spec\": {\"nodeName\": \"node2\", \"terminationGracePeriodSeconds\": 1}}' -- sleep %s"
      + " && kubectl wait --for=condition=Ready pod/%1$s --timeout=300s";

  // These print a process id. The oldest, because a process looks like its parent while it is being started.
  private static final String AGENT = "./dev node 2 pgrep -of 'Main agent'";
  private static final String CONTAINERD = "./dev node 2 pgrep -ox containerd";

  private static OutsideRegistry outside;
  private static ThreeNodes nodes;
  private static String before = "";

  @BeforeAll
  static void up() throws IOException, GeneralSecurityException {
    outside = new OutsideRegistry();
    nodes = ThreeNodes.up(outside);
    if (nodes.areReal()) {
      before = nodes.succeeds("kubectl get nodes --no-headers | grep -c ' Ready '").strip();
    }
  }

  @AfterAll
  static void down() {
    outside.close();
    if (nodes == null) {
      return; // they did not start, and have been ended
    }
    nodes.close();
    var left = nodes.run(
        "ls -d $KEELSON_RUN 2>/dev/null; ip route | grep -F $KEELSON_NETWORK.; mount | grep $KEELSON_RUN");
    assertEquals("", left.output());
  }

  /** Hollow nodes run everything in name only, so a test has something to hold on any machine. */
  private static boolean hollow(String deployment) {
    if (nodes.areReal()) {
      return false;
    }
    assertTrue(nodes.upOutput().contains("hollow"), nodes.upOutput());
    nodes.succeeds(deployment);
    return true;
  }

  /** First, since it drains a node at its end, and leaves pods that the next test deletes. */
  @Order(1)
  @TestFactory
  Stream<DynamicTest> a_pod_gets_what_it_asks_for() throws IOException {
    return new Manifests(nodes).tests();
  }

  @Order(2)
  @Test
  void pods_leave_nothing_behind() {
    startAndDelete(15);
  }

  /** Slow: it keeps two cores busy for a minute. */
  @Tag("soak")
  @Order(2)
  @Test
  void a_hundred_pods_leave_nothing_behind() {
    startAndDelete(100);
  }

  private static void startAndDelete(int count) {
    // What other tests have left to run may end in between, or start again.
    nodes.succeeds("kubectl delete deployments,statefulsets,pods --all --cascade=foreground --grace-period=1");
    // The first pod of a node makes what stays for all, such as the bridge.
    var pods = "kubectl create deployment %s --image=registry.k8s.io/pause:3.10 --replicas=%d"
        + " && kubectl rollout status deployment/%1$s --timeout=300s >/dev/null"
        + " && kubectl get pods -l app=%1$s -o jsonpath='{.items[*].spec.nodeName}' | tr ' ' '\\n' | sort -u"
        + " && kubectl delete deployment %1$s --cascade=foreground";
    var first = nodes.succeeds(pods.formatted("first", 3));
    if (hollow("kubectl get nodes")) {
      return;
    }
    assertTrue(first.contains("node1\nnode2\nnode3\n"), first);
    var before = KernelState.of(nodes);
    nodes.succeeds(pods.formatted("many", count));
    KernelState.untilNothingIsAddedTo(before, nodes);
  }

  @Test
  void a_web_page_answers_on_every_node() {
    nodes.succeeds("kubectl create deployment web --image=nginx --replicas=3"
        + " && kubectl expose deployment web --port=80 --type=NodePort"
        + " && kubectl rollout status deployment/web --timeout=300s");
    if (hollow("kubectl get deployment web")) {
      return;
    }
    assertEquals("3", before);
    for (int node = 1; node <= 3; node++) {
      nodes.until("Welcome to nginx!", "curl -s -m 5 http://$KEELSON_NETWORK.0.1" + node
          + ":$(kubectl get service web -o jsonpath='{.spec.ports[0].nodePort}')");
    }
    nodes.until("Welcome to nginx!", "kubectl exec deploy/web -- cat /usr/share/nginx/html/index.html");
  }

  @Test
  void people_look_into_their_containers() {
    nodes.succeeds("kubectl run look --image=busybox --restart=Never --command -- sh -c 'echo begun; sleep 3600'"
        + " && kubectl wait --for=condition=Ready pod/look --timeout=300s");
    if (hollow("kubectl get pod look")) {
      return;
    }
    nodes.until("begun", "kubectl logs look");
    var ended = nodes.run("kubectl exec look -- sh -c 'echo out; exit 7'");
    assertTrue(ended.output().startsWith("out\n"), ended.output());
    assertEquals(7, ended.exit());
    assertEquals("a b\n", nodes.succeeds("printf 'a b\\n' | kubectl exec -i look -- cat"));
    nodes.succeeds("kubectl cp dev look:/tmp/dev && kubectl exec look -- cat /tmp/dev | cmp - dev");
    nodes.until("Address", "kubectl exec look -- nslookup kubernetes.default.svc.cluster.local");
  }

  @Test
  void containers_outlive_the_agent_and_its_runtime() {
    nodes.succeeds(RUN_ON_NODE_2.formatted("stays", "3601"));
    if (hollow("kubectl get pod stays")) {
      return;
    }
    var container = "./dev node 2 pgrep -xf 'sleep 3601'";
    var running = nodes.succeeds(container);
    int round = 0;
    for (var killed : List.of(List.of(AGENT), List.of(CONTAINERD), List.of(AGENT, CONTAINERD))) {
      var pids = Map.of(AGENT, nodes.succeeds(AGENT).strip(), CONTAINERD, nodes.succeeds(CONTAINERD).strip());
      nodes.succeeds("./dev node 2 kill -9 " + killed.stream().map(pids::get).collect(joining(" ")));
      // Only an agent and a containerd that both work, and have seen what runs, start another pod.
      nodes.succeeds(RUN_ON_NODE_2.formatted("later-" + round++, "3600"));
      pids.forEach((program, pid) -> assertEquals(killed.contains(program),
          !nodes.succeeds(program).strip().equals(pid), () -> "whether " + program + " is new after " + killed));
      nodes.until("sleep 3601", "kubectl exec stays -- ps");
      assertEquals(running, nodes.succeeds(container), () -> "the container's process after " + killed);
    }
    nodes.succeeds("kubectl delete pod stays");
    assertEquals("", nodes.run(container).output(), "an adopted container ends with its pod");
  }

  @Test
  void an_image_that_the_machine_lacks_comes_from_its_registry() throws Exception {
    if (hollow("kubectl run far --image=postgres")) {
      return;
    }
    var layer = Base64.getMimeDecoder().decode(
        nodes.succeeds("tar -chf - -C $(dirname $(command -v busybox)) busybox | base64"));
    for (var repository : List.of("library/postgres", "private/hub", "private/tool")) {
      outside.publish(repository, layer);
    }
    var secret = "kubectl create secret docker-registry %s --docker-server=%s --docker-username=" + OutsideRegistry.USER
        + " --docker-password=" + OutsideRegistry.PASSWORD;
    nodes.succeeds(secret.formatted("hub", "https://index.docker.io/v1/"));
    nodes.succeeds(secret.formatted("tool", "registry.test"));
    var run = "kubectl run far-%s --restart=Never --image=%s"
        + " --overrides='{\"spec\": {\"imagePullSecrets\": [{\"name\": \"%1$s\"}]}}'";
    nodes.succeeds(String.join(" && ", run.formatted("public", "postgres"), run.formatted("hub", "private/hub"),
        run.formatted("tool", "registry.test/private/tool"), run.formatted("shut", "registry.test/private/tool")));
    nodes.until("this is library/postgres", "kubectl logs far-public");
    nodes.until("this is private/hub", "kubectl logs far-hub");
    nodes.until("this is private/tool", "kubectl logs far-tool");
    nodes.until("pull access denied", "kubectl describe pod far-shut");
    assertEquals(List.of(), outside.requests().stream().filter(asked -> asked.contains("/pause/")).toList(),
        "what the machine has is not asked for outside");
  }

  @Test
  void the_way_to_registries_is_for_nodes_only_and_says_why_it_fails() {
    if (hollow("kubectl get nodes")) {
      return;
    }
    // In its node's network, a pod has the address that the proxy listens to.
    nodes.succeeds("kubectl run keyless --image=busybox --restart=Never"
        + " --overrides='{\"spec\": {\"hostNetwork\": true}}' -- sh -c"
        + " \"printf 'CONNECT registry.test:443 HTTP/1.1\\r\\n\\r\\n'"
        + " | nc $KEELSON_NETWORK.0.2 $((KEELSON_PORT_BASE + 3))\"");
    nodes.until("403 only nodes may use this proxy", "kubectl logs keyless");
    var ask = "printf 'CONNECT %s HTTP/1.1\\r\\nProxy-Authorization: Basic %%s\\r\\n\\r\\n'"
        + " $(printf node:%%s $(cat $KEELSON_RUN/registry.key) | base64)"
        + " | KEELSON_REGISTRIES=%s dist/scripts/registry-proxy.sh $KEELSON_RUN/registry.key";
    nodes.until("200 connected", ask.formatted(outside.address(), ""));
    nodes.until("KEELSON_REGISTRIES=none forbids", ask.formatted(outside.address(), "none"));
    nodes.until("this machine cannot connect to 127.0.0.1:", ask.formatted("127.0.0.1:" + Ports.free(), ""));
  }

  @Test
  void a_claim_keeps_its_data_when_its_pod_is_replaced() {
    nodes.succeeds(STATEFUL.formatted("data"));
    if (hollow("kubectl get statefulset data")) {
      return;
    }
    nodes.succeeds("kubectl delete pod data-0 --wait=true");
    nodes.until("2", "kubectl exec data-0 -- sh -c 'wc -l < /data/starts'");
  }

  /** Killing the process that holds a node ends everything in it at once; its disk stays. */
  @Test
  void a_node_that_lost_its_power_comes_back_with_its_pods_and_nothing_else() {
    // Those of other tests that are not started again would keep addresses that they no longer have.
    nodes.succeeds("kubectl delete pods --field-selector=spec.restartPolicy=Never --grace-period=1");
    nodes.succeeds("kubectl create deployment back --image=busybox --replicas=6 -- sleep 3600");
    nodes.succeeds(STATEFUL.formatted("kept"));
    if (hollow("kubectl get statefulset kept")) {
      return;
    }
    nodes.succeeds("kubectl rollout status deployment/back --timeout=300s");
    var node = nodes.succeeds("kubectl get pod kept-0 -o jsonpath={.spec.nodeName}");
    nodes.succeeds("kill -9 $(cat $KEELSON_RUN/" + node + ".pid) && ./dev up");
    nodes.until("2", "kubectl exec kept-0 -- sh -c 'wc -l < /data/starts'");
    nodes.until("6/6", "kubectl get deployment back");
    // The addresses and directories of pods are on the disk.
    var same = "diff <(kubectl get pods -A --field-selector spec.nodeName=" + node
        + " -o jsonpath='{.items[*].%s}' | tr ' ' '\\n' | sort) <(./dev node " + node.substring("node".length())
        + " ls %s | grep -v '^l' | sort) && echo the same";
    nodes.until("the same", same.formatted("status.podIPs[*].ip", "/var/lib/cni/networks/keelson"));
    nodes.until("the same", same.formatted("metadata.uid", "/var/lib/keelson-agent/pods"));
  }

  @Test
  void what_goes_wrong_is_told_in_words_that_people_know() {
    nodes.succeeds("kubectl run lost --image=there-is-no.invalid/such:1 && kubectl run crash --image=busybox"
        + " --command -- sh -c 'echo no luck > /dev/termination-log; exit 3'");
    nodes.until("ImagePullBackOff", "kubectl get pod lost");
    if (hollow("kubectl get pod crash")) {
      return;
    }
    nodes.until("CrashLoopBackOff", "kubectl get pod crash");
    nodes.until("no luck", "kubectl describe pod crash");
  }

  @Test
  void a_policy_lets_in_whom_it_names_and_nobody_else() {
    nodes.succeeds("kubectl create deployment shut --image=nginx --replicas=3"
        + " && kubectl run friend --image=busybox --labels=role=friend --command -- sleep 3600"
        + " && kubectl run stranger --image=busybox --command -- sleep 3600"
        + " && kubectl rollout status deployment/shut --timeout=300s"
        + " && kubectl wait --for=condition=Ready pod/friend pod/stranger --timeout=300s");
    if (hollow("kubectl get deployment shut")) {
      return;
    }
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
    if (hollow("kubectl get service both")) {
      return;
    }
    nodes.until("Welcome to nginx!",
        "curl -s -m 5 http://$(kubectl get service both -o jsonpath='{.spec.clusterIPs[0]}')");
    if (nodes.succeeds("ip -6 route show fd00:$(echo $KEELSON_NETWORK | tr . :)::/64 2>/dev/null || true").isBlank()) {
      return; // this machine has no IPv6
    }
    nodes.until("Welcome to nginx!",
        "curl -s -m 5 http://[$(kubectl get service both -o jsonpath='{.spec.clusterIPs[1]}')]");
    nodes.until("Welcome to nginx!", "curl -s -m 5 http://[fd00:$(echo $KEELSON_NETWORK | tr . :)::12]:"
        + "$(kubectl get service both -o jsonpath='{.spec.ports[0].nodePort}')");
  }

  @Test
  void a_load_balancer_has_an_address_on_the_nodes_network() {
    nodes.succeeds("kubectl create deployment front --image=nginx --replicas=2"
        + " && kubectl expose deployment front --port=80 --type=LoadBalancer"
        + " && kubectl rollout status deployment/front --timeout=300s");
    if (hollow("kubectl get service front")) {
      return;
    }
    nodes.until("Welcome to nginx!",
        "curl -s -m 5 http://$(kubectl get service front -o jsonpath='{.status.loadBalancer.ingress[0].ip}')");
  }

  /** It runs from its source, which no other build looks at. */
  @Tag("soak")
  @Test
  void the_benchmark_of_services_says_what_it_measures() {
    if (nodes.areReal()) {
      var table = nodes.succeeds("KEELSON_JAVA_HOME=" + System.getProperty("java.home")
          + " bench/run proxy --services=20");
      assertEquals(8, table.lines().count(), table);
    } else {
      hollow("kubectl get nodes");
    }
  }

  /** Slow: a node counts as lost after it has been silent for fifty seconds. */
  @Tag("soak")
  @Order(3)
  @Test
  void pods_move_off_a_node_that_stays_away() {
    nodes.succeeds("""
        kubectl apply -f - <<'END' && kubectl rollout status deployment/leaves --timeout=300s
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: leaves}
        spec:
          replicas: 6
          selector: {matchLabels: {app: leaves}}
          template:
            metadata: {labels: {app: leaves}}
            spec:
              terminationGracePeriodSeconds: 1
              tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute,
                tolerationSeconds: 1}]
              containers: [{name: c, image: busybox, command: [sleep, "3602"]}]
        END""");
    if (hollow("kubectl get deployment leaves")) {
      return;
    }
    nodes.succeeds("./dev node 2 pgrep -xf 'sleep 3602' && kill -9 $(cat $KEELSON_RUN/node2.pid)");
    var running = "echo $(for node in %s; do ./dev node $node pgrep -xf 'sleep 3602'; done | wc -l) run";
    nodes.until("6 run", running.formatted("1 3"));
    nodes.succeeds("./dev up");
    nodes.until("6 listed", "echo $(kubectl get pods -l app=leaves -o name | wc -l) listed");
    nodes.until("0 run", running.formatted("2"));
  }

  /** Slow, because the node is emptied first, and started anew afterwards. */
  @Tag("soak")
  @Order(4)
  @Test
  void an_agent_uses_a_runtime_that_somebody_else_runs() {
    if (hollow("kubectl get nodes")) {
      return;
    }
    nodes.succeeds("""
        set -e
        kubectl drain node2 --ignore-daemonsets --delete-emptydir-data --force --grace-period=1
        cd $KEELSON_RUN/node2
        sed -E 's,^(root|state| *address) = "(/var/lib|/run)/keelson[^/]*/,\\1 = "\\2/other/,' \\
          lib/keelson-agent/containerd/config.toml >lib/other.toml
        sed -i 's,keelson agent,& --runtime-endpoint unix:///run/other/containerd/containerd.sock,' services/agent
        cd -
        ./dev node 2 setsid -f containerd --config /var/lib/other.toml >/dev/null 2>&1""");
    try {
      nodes.succeeds("./dev node 2 kill $(" + AGENT + ")");
      nodes.until("--runtime-endpoint", "./dev node 2 pgrep -af 'Main agent'");
      nodes.succeeds(RUN_ON_NODE_2.formatted("guest", "3603"));
      nodes.until("sleep 3603", "kubectl exec guest -- ps");
      nodes.until("busybox", "./dev node 2 ctr --address /run/other/containerd/containerd.sock containers ls");
      assertEquals("1\n", nodes.succeeds("./dev node 2 pgrep -cx containerd"));
      nodes.succeeds("kubectl delete pod guest");
    } finally {
      nodes.succeeds("kill -9 $(cat $KEELSON_RUN/node2.pid) && ./dev up && kubectl uncordon node2");
    }
  }

  /** Late, because its node takes no pods for five minutes. */
  @Order(Integer.MAX_VALUE - 1)
  @Test
  void a_pod_that_fills_the_disk_goes_with_its_files() {
    nodes.succeeds("""
        kubectl apply -f - <<'END'
        apiVersion: v1
        kind: Pod
        metadata: {name: fills}
        spec:
          nodeName: node3
          containers:
          - {name: c, image: busybox, volumeMounts: [{name: cache, mountPath: /cache}],
             command: [sh, -c, "dd if=/dev/zero of=/cache/all bs=1M count=4096; sleep 3600"]}
          volumes: [{name: cache, emptyDir: {}}]
        END""");
    if (hollow("kubectl get pod fills")) {
      return;
    }
    nodes.until("Failed Evicted", "kubectl get pod fills -o jsonpath='{.status.phase} {.status.reason}'");
    nodes.until("enough", "./dev node 3 df -m /var/lib | awk 'END { if ($4 > 1024) print \"enough\" }'");
  }

  /** After all others, which need the nodes. Each moment is known by something that {@code up} has just made. */
  @Order(Integer.MAX_VALUE)
  @Test
  void down_leaves_nothing_also_after_an_up_that_was_killed() {
    if (hollow("./dev down")) {
      return;
    }
    // All that the kernel has for the nodes is named after this machine's interface to them.
    var name = nodes.succeeds("ip -o route show $KEELSON_NETWORK.0.0/24 | cut -d' ' -f3").strip();
    var left = "{ ip netns list; ip -o link; ls -d /sys/fs/cgroup/* /sys/fs/cgroup/*/*; } | grep " + name
        + "; pgrep -af $KEELSON_RUN/";
    assertNotEquals("", nodes.run(left).output());
    nodes.succeeds("./dev down");
    assertEquals("", nodes.run(left).output());
    for (var made : List.of("/run/netns/" + name + "-hub", "$KEELSON_RUN/node2.pid")) {
      nodes.succeeds("./dev up & until [ -e " + made + " ]; do kill -0 $! || exit; sleep 0.01; done;"
          + " kill -9 $!; ./dev down");
      assertEquals("", nodes.run(left).output(), "after " + made);
    }
  }
}
