package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes during and after an outage of the API, and the status that they keep there. */
abstract class OutageCases {
  private static final String KUBECTL = "kubectl -n outages ";
  private static final String NODE = "./dev node 2 ";
  private static final String READY =
      "kubectl get node node2 -o jsonpath='{.status.conditions[?(@.type==\"Ready\")].status}'";
  /** Notes its variables and files at each start, and crashes when it is told to. */
  private static final String CRASHING = """
      kubectl -n outages create configmap config --from-literal=COLOUR=blue &&
      kubectl -n outages create secret generic secret --from-literal=WORD=open &&
      kubectl -n outages create service clusterip web --tcp=80 &&
      kubectl -n outages apply -f - <<'END'
      apiVersion: v1
      kind: Pod
      metadata: {name: crashing}
      spec:
        nodeName: node2
        terminationGracePeriodSeconds: 1
        containers:
        - name: c
          image: busybox
          envFrom: [{configMapRef: {name: config}}, {secretRef: {name: secret}}]
          command:
          - sh
          - -c
          - |
            echo $COLOUR $WORD $WEB_SERVICE_PORT $(cat /config/COLOUR) $(ls /var/run/secrets/*/*/token) >>/out/starts
            until rm /out/crash 2>/dev/null; do sleep 0.2; done; exit 1
          volumeMounts: [{name: out, mountPath: /out}, {name: config, mountPath: /config}]
        volumes:
        - {name: out, hostPath: {path: /run/outages, type: DirectoryOrCreate}}
        - {name: config, configMap: {name: config}}
      END""";

  private final ThreeNodes nodes;

  OutageCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @BeforeEach
  void createNamespace() {
    nodes.run("kubectl create namespace outages");
    nodes.until("serviceaccount/default", KUBECTL + "get serviceaccount default -o name");
  }

  @AfterEach
  void deleteObjects() {
    nodes.succeeds(KUBECTL + "delete pods,services,secrets --all --grace-period=1 && " + KUBECTL
        + "delete configmap config --ignore-not-found && " + NODE + "rm -rf /run/outages");
  }

  private void run(String name, String spec) {
    nodes.succeeds(KUBECTL + "run " + name + " --image=busybox --override-type=strategic --overrides='{\"spec\": {"
        + "\"terminationGracePeriodSeconds\": 1, " + spec.replace('\'', '"') + "}}' -- sleep 3600");
  }

  private void awaitStatus(String pod, String field, String value) {
    nodes.until(value, KUBECTL + "get pod " + pod + " -o jsonpath={.status." + field + "}");
  }

  private void restartAgent() {
    nodes.succeeds(NODE + "kill -9 $(" + NODE + "pgrep -of 'Main agent')");
  }

  @Test
  void a_node_that_is_cut_off_restarts_containers_and_is_ready_when_it_is_back() {
    var start = "blue open 80 blue /var/run/secrets/kubernetes.io/serviceaccount/token";
    nodes.succeeds(CRASHING);
    awaitStatus("crashing", "phase", "Running");
    restartAgent();
    // A pod that starts later shows that the new agent has taken over the first, and has had time to read its objects.
    run("later", "'nodeName': 'node2'");
    nodes.until("in", KUBECTL + "exec later -- echo in");
    try {
      nodes.succeeds(NODE + "nft 'add table inet outage; add chain inet outage out { type filter hook output priority"
          + " 10; }; add rule inet outage out tcp dport 6443 drop' && " + NODE + "touch /run/outages/crash");
      nodes.until(start + "\n" + start, NODE + "cat /run/outages/starts");
      nodes.until("Unknown", READY);
    } finally {
      nodes.succeeds(NODE + "nft delete table inet outage");
    }
    // Less than the five minutes after which the status is written in any case.
    nodes.succeeds("kubectl wait --for=condition=Ready --timeout=120s node/node2");
    awaitStatus("crashing", "containerStatuses[0].restartCount", "1");
    nodes.succeeds(KUBECTL + "wait --for=condition=Ready --timeout=300s pod/crashing");
  }

  @Test
  void a_deleted_node_that_registers_again_connects_its_pods_to_its_new_network() {
    run("bystander", "'nodeName': 'node1'");
    run("before", "'nodeName': 'node2'");
    awaitStatus("before", "phase", "Running");
    nodes.succeeds("kubectl delete node node2");
    restartAgent();
    nodes.until("True", READY);
    run("after", "'nodeName': 'node2'");
    for (var pod : List.of("before", "after")) {
      // On a slow machine, the pods of the missing node are collected before it is back.
      nodes.until("reached", "address=$(" + KUBECTL + "get pod " + pod + " --ignore-not-found -o jsonpath="
          + "'{.status.podIP}{.metadata.name}') && { test -z \"$address\" || " + KUBECTL
          + "exec bystander -- ping -c 1 -W 1 ${address%" + pod + "} >&2; } && echo reached");
    }
  }

  @Test
  void extended_resources_are_allocatable_and_admitted_until_they_are_removed() {
    var patch = "kubectl patch node node2 --subresource=status --type=merge -p"
        + " '{\"status\": {\"capacity\": {\"example.com/dongle\": %s}}}'";
    var allocatable = "kubectl get node node2 -o jsonpath='{.status.allocatable.example\\.com/dongle}'";
    var wants = "'containers': [{'name': '%s', 'resources': {'limits': {'example.com/dongle': '1'}}}]";
    nodes.succeeds(patch.formatted("\"1\""));
    try {
      run("first", wants.formatted("first"));
      awaitStatus("first", "phase", "Running");
      restartAgent();
      run("second", "'nodeName': 'node2', " + wants.formatted("second"));
      nodes.until("in", KUBECTL + "exec first -- echo in");
      awaitStatus("second", "reason", "OutOfexample.com/dongle");
      assertEquals("1", nodes.succeeds(allocatable));
    } finally {
      nodes.succeeds(patch.formatted("null"));
    }
    nodes.until("", allocatable);
  }

  @Test
  void a_pod_for_windows_is_rejected() {
    run("windows", "'nodeName': 'node2', 'os': {'name': 'windows'}");
    awaitStatus("windows", "reason", "PodOSNotSupported");
    nodes.untilFails("is not available", KUBECTL + "logs windows");
  }
}
