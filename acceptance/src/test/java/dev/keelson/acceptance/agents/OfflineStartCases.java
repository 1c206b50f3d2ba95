package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** A server machine that boots after a power cut, and reaches no majority. */
abstract class OfflineStartCases {
  /** A policy admits only {@code friend} to {@code page}. Both clients keep their last result in a shared file. */
  private static final String WORKLOADS = """
      pod() {
        cat <<END
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: $1, labels: {offline: $1}}
      spec:
        nodeName: node3
        restartPolicy: $2
        terminationGracePeriodSeconds: 1
        tolerations: [{operator: Exists}]
        containers:
        - name: c
          image: busybox
          imagePullPolicy: Always
          command: [sh, -c, '$3']
          volumeMounts: [{name: www, mountPath: /www}, {name: shared, mountPath: /shared}]
        volumes: [{name: www, secret: {secretName: page}}, {name: shared, hostPath: {path: $shared}}]
      END
      }
      poll='while sleep 1; do r=`timeout 3 wget -qO- http://page || echo blocked`; echo $r >/shared/$HOSTNAME; done'
      {
        cat <<END
      apiVersion: v1
      kind: Secret
      metadata: {name: page}
      stringData: {index.html: still here}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: page}
      spec: {selector: {offline: page}, ports: [{port: 80}]}
      ---
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: page}
      spec:
        podSelector: {matchLabels: {offline: page}}
        ingress: [{from: [{podSelector: {matchLabels: {offline: friend}}}]}]
      END
        pod page Always 'exec httpd -f -h /www'
        pod friend Always "$poll"
        pod stranger Always "$poll"
        pod task OnFailure 'exec sleep 3653'
      } | kubectl apply -f - && kubectl wait --for=condition=Ready pods -l offline --timeout=300s""";

  private static final String SERVER_PID = "./dev node 3 pgrep -oxf 'httpd -f -h /www'";
  private static final String TASKS = "./dev node 3 pgrep -cxf 'sleep 3653' || true";
  private static final String STATE = "./dev node 3 sha256sum /var/lib/keelson-agent/offline-state";

  private final ThreeNodes nodes;
  private final MachineFaults faults;

  OfflineStartCases(ThreeNodes nodes, MachineFaults faults) {
    this.nodes = nodes;
    this.faults = faults;
  }

  @Test
  void pods_start_with_their_secrets_services_and_policies_and_the_api_wins_later() {
    var shared = faults.sharedDirectory();
    nodes.succeeds("shared=" + shared + "\n" + WORKLOADS);
    assertOnlyTheFriendGetsThePage(shared);
    awaitSavedState();

    faults.kill(3);
    nodes.until("", "kubectl delete pod stranger --force --ignore-not-found >&2");
    faults.cutOff(1);
    faults.cutOff(2);
    faults.beginRestart();
    assertOnlyTheFriendGetsThePage(shared);
    assertEquals("0", nodes.succeeds(TASKS).strip(), "a pod that runs to completion waits for the API");
    var server = nodes.succeeds(SERVER_PID);

    faults.reconnect(1);
    faults.reconnect(2);
    nodes.untilContains("default/task (runs to completion)",
        "kubectl get events --field-selector=reason=StartedOffline -o jsonpath='{.items[*].message}'");
    nodes.until("1", TASKS);
    nodes.until("", "./dev node 3 crictl pods -q --name stranger");
    nodes.until("still here", "kubectl exec friend -- timeout 3 wget -qO- http://page");
    assertEquals(server, nodes.succeeds(SERVER_PID), "the process of a pod that is still wanted");
    nodes.succeeds("kubectl delete networkpolicy/page secret/page");
  }

  /** The stranger's first attempt after the friend's success may have begun before it, so two are read. */
  private void assertOnlyTheFriendGetsThePage(String shared) {
    awaitNextResult("still here", shared + "/friend");
    awaitNextResult("blocked", shared + "/stranger");
    awaitNextResult("blocked", shared + "/stranger");
  }

  private void awaitNextResult(String result, String file) {
    nodes.succeeds("rm -f " + file);
    nodes.until(result, "cat " + file);
  }

  /** Causes two writes, because the first may have begun earlier. */
  private void awaitSavedState() {
    for (int write = 0; write < 2; write++) {
      var before = nodes.run(STATE).out().strip();
      nodes.succeeds("kubectl annotate --overwrite service page write=" + write);
      nodes.until("written", "now=$(" + STATE + ") && test \"$now\" != '" + before + "' && echo written");
    }
  }
}
