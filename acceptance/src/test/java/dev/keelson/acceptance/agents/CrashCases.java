package dev.keelson.acceptance.agents;

import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Pods and their data when a pod, an agent, its runtime or a whole node is killed. */
abstract class CrashCases {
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

  /** Prints the node of each start of the pod that {@link #startWithCsiVolume} creates. */
  private static final String CSI_STARTS = "kubectl -n storage exec mover-0 -- cat /data/starts";

  private final ThreeNodes nodes;

  CrashCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void containers_and_their_volumes_outlive_the_agent_and_its_runtime() throws IOException {
    try (var _ = new SampleStorage(nodes, List.of("node2"))) {
      nodes.succeeds("kubectl -n storage create -f " + SampleStorage.MANIFESTS.resolve("cases/block.yaml"));
      startWithCsiVolume("node2");
      nodes.until("runs", "kubectl -n storage exec raw -- echo runs");
      containersOutliveKills();
      assertEquals("node2\n", nodes.succeeds(CSI_STARTS));
    }
  }

  private void containersOutliveKills() {
    nodes.succeeds(RUN_ON_NODE_2.formatted("stays", "3601"));
    var container = "./dev node 2 pgrep -xf 'sleep 3601'";
    var running = nodes.succeeds(container);
    int round = 0;
    for (var killed : List.of(List.of(AGENT), List.of(CONTAINERD), List.of(AGENT, CONTAINERD))) {
      var pids = Map.of(AGENT, nodes.succeeds(AGENT).strip(), CONTAINERD, nodes.succeeds(CONTAINERD).strip());
      nodes.succeeds("./dev node 2 kill -9 " + killed.stream().map(pids::get).collect(joining(" ")));
      // The next agent has to release the volume of a pod that it never sees.
      nodes.succeeds("kubectl -n storage delete pod raw --force --ignore-not-found");
      // Only an agent and a containerd that both work, and have seen what runs, start another pod.
      nodes.succeeds(RUN_ON_NODE_2.formatted("later-" + round++, "3600"));
      pids.forEach((program, pid) -> assertEquals(killed.contains(program),
          !nodes.succeeds(program).strip().equals(pid), () -> "whether " + program + " is new after " + killed));
      nodes.untilContains("sleep 3601", "kubectl exec stays -- ps");
      assertEquals(running, nodes.succeeds(container), () -> "the container's process after " + killed);
    }
    nodes.succeeds("kubectl delete pod stays");
    assertEquals("", nodes.run(container).out(), "an adopted container ends with its pod");
  }

  /** On a machine that is short of CPU time or memory, a shim responds late to a new containerd. */
  @Test
  void a_container_outlives_its_runtime_while_its_shim_stalls() {
    nodes.succeeds(RUN_ON_NODE_2.formatted("stalled", "3617"));
    var container = "./dev node 2 pgrep -xf 'sleep 3617'";
    var running = nodes.succeeds(container);
    nodes.succeeds("""
        ./dev node 2 sh -ec 'shim=$(ps -o ppid= -p $1); kill -STOP $shim; kill -9 $2; sleep 12; kill -CONT $shim' \
          - %s $(%s)""".formatted(running.strip(), CONTAINERD));
    nodes.untilContains("sleep 3617", "kubectl exec stalled -- ps");
    assertEquals(running, nodes.succeeds(container));
    nodes.succeeds("kubectl delete pod stalled");
  }

  private void startWithCsiVolume(String node) {
    nodes.succeeds("sed s/node2/" + node + "/ " + SampleStorage.MANIFESTS.resolve("cases/moving.yaml")
        + " | kubectl -n storage create -f -");
    nodes.until(node, CSI_STARTS);
  }

  @Test
  void a_claim_keeps_its_data_when_its_pod_is_replaced() {
    nodes.succeeds(STATEFUL.formatted("data"));
    nodes.succeeds("kubectl delete pod data-0 --wait=true");
    nodes.until("2", "kubectl exec data-0 -- sh -c 'wc -l < /data/starts'");
  }

  /** Killing the process that holds a node ends everything in it at once; its disk stays. */
  @Test
  void a_node_that_lost_its_power_comes_back_with_its_pods_and_nothing_else() throws IOException {
    // Those of other tests that are not started again would keep addresses that they no longer have.
    nodes.succeeds("kubectl delete pods --field-selector=spec.restartPolicy=Never --grace-period=1");
    nodes.succeeds("kubectl create deployment back --image=busybox --replicas=6 -- sleep 3600");
    nodes.succeeds(STATEFUL.formatted("kept"));
    nodes.succeeds("kubectl rollout status deployment/back --timeout=300s");
    var node = nodes.succeeds("kubectl get pod kept-0 -o jsonpath={.spec.nodeName}");
    try (var _ = new SampleStorage(nodes, List.of(node))) {
      startWithCsiVolume(node);
      nodes.succeeds("kill -9 $(cat $KEELSON_RUN/" + node + ".pid) && ./dev up");
      nodes.until(node + "\n" + node, CSI_STARTS);
    }
    nodes.until("2", "kubectl exec kept-0 -- sh -c 'wc -l < /data/starts'");
    nodes.untilContains("6/6", "kubectl get deployment back");
    // The addresses and directories of pods are on the disk.
    var same = "diff <(kubectl get pods -A --field-selector spec.nodeName=" + node
        + " -o jsonpath='{.items[*].%s}' | tr ' ' '\\n' | sort) <(./dev node " + node.substring("node".length())
        + " %s | sort) && echo the same";
    nodes.until("the same", same.formatted("status.podIPs[*].ip",
        "sh -c 'cd /var/lib/cni/networks/keelson; grep -L keelson-self-test [0-9a-f]*'"));
    nodes.until("the same", same.formatted("metadata.uid", "ls /var/lib/keelson-agent/pods"));
  }

  /** Slow: a node counts as lost after it has been silent for fifty seconds. */
  @Test
  void pods_and_volumes_move_off_a_node_that_stays_away() throws IOException {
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
    var running = "echo $(for node in %s; do ./dev node $node pgrep -xf 'sleep 3602'; done | wc -l) run";
    try (var _ = new SampleStorage(nodes, List.of("node2", "node3"))) {
      startWithCsiVolume("node2");
      nodes.succeeds("./dev node 2 pgrep -xf 'sleep 3602' && kill -9 $(cat $KEELSON_RUN/node2.pid)");
      nodes.succeeds("kubectl -n storage patch statefulset mover --type=json -p '[{\"op\": \"replace\","
          + " \"path\": \"/spec/template/spec/nodeSelector/kubernetes.io~1hostname\", \"value\": \"node3\"}]'");
      try {
        nodes.until("6 run", running.formatted("1 3"));
        // The volume stays until an administrator says that the node does not write to it any more.
        nodes.succeeds("kubectl -n storage delete pod mover-0 --force");
        nodes.untilContains("Multi-Attach error", "kubectl -n storage get events");
        assertEquals("node2", nodes.succeeds("kubectl get volumeattachments -o jsonpath={.items[*].spec.nodeName}"));
        nodes.succeeds("kubectl taint node node2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute");
        nodes.until("node2\nnode3", CSI_STARTS);
      } finally {
        nodes.succeeds("kubectl taint node node2 node.kubernetes.io/out-of-service-; ./dev up");
      }
    }
    nodes.until("6 listed", "echo $(kubectl get pods -l app=leaves -o name | wc -l) listed");
    nodes.until("0 run", running.formatted("2"));
  }

  /** Slow, because the node is emptied first, and started anew afterwards. */
  @Test
  void an_agent_uses_a_runtime_that_somebody_else_runs() {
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
      nodes.untilContains("--runtime-endpoint", "./dev node 2 pgrep -af 'Main agent'");
      nodes.succeeds(RUN_ON_NODE_2.formatted("guest", "3603"));
      nodes.untilContains("sleep 3603", "kubectl exec guest -- ps");
      nodes.untilContains("busybox", "./dev node 2 ctr --address /run/other/containerd/containerd.sock containers ls");
      assertEquals("1\n", nodes.succeeds("./dev node 2 pgrep -cx containerd"));
      nodes.succeeds("kubectl delete pod guest");
    } finally {
      nodes.succeeds("kill -9 $(cat $KEELSON_RUN/node2.pid) && ./dev up && kubectl uncordon node2");
    }
  }
}
