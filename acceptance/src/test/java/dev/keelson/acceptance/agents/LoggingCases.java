package dev.keelson.acceptance.agents;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URLEncoder;
import org.junit.jupiter.api.Test;

/** The add-on logging, with Debian's syslog-ng, InfluxDB and nginx. */
abstract class LoggingCases {
  private static final String ADDONS = "dist/target/keelson/bin/keelson addons ";
  private static final String KUBECTL = "kubectl -n keelson-logging ";
  private static final String CURL = "curl -sS -m 20 --noproxy '*' ";

  /** containerd splits lines at 16 KiB, and the collector at 64 KiB. */
  private static final String TALKERS = """
      kubectl apply -f - <<'END'
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: talker}
      spec:
        selector: {matchLabels: {app: talker}}
        template:
          metadata: {labels: {app: talker}}
          spec:
            terminationGracePeriodSeconds: 0
            containers:
            - name: words
              image: busybox
              env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
              command:
              - sh
              - -c
              - |
                printf 'Grüße/(1+1) <b> "a\\\\b\\\\" \\\\\\n'
                printf 'long %040000d end\\n' 0
                printf 'overlong %0200000d\\n\\nbinary \\0 \\377" %020000d\\n' 0 0
                echo "hello from $NODE"
                exec sleep 3600
      END
      kubectl rollout status daemonset/talker""";

  private final ThreeNodes nodes;
  private String address = "";

  LoggingCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void the_lines_of_all_nodes_are_found_once_also_after_an_outage() throws Exception {
    try {
      nodes.succeeds(TALKERS);
      nodes.succeeds(ADDONS + "enable logging");
      var count = nodes.succeeds("kubectl get nodes -o name | wc -l").strip();
      withForwardedPort(() -> {
        nodes.until(count, lines("text =~ /^hello/") + " | grep -c ',\\(node.\\),hello from \\1$'");
        nodes.until(count, lines("text =~ /^long 0+ end$/") + " | grep -c '0\\{20000\\}0\\{20000\\}'");
        assertThePageFindsALine();
        assertOnlyThisUserReads();
      });
      interruptStoreAndCollectors();
      withForwardedPort(() -> {
        nodes.untilContains("while the store was down", lines("stream = 'stderr' AND text =~ /^while/"));
        nodes.untilContains("in a rotated file", lines("text =~ /^in a/"));
        nodes.until(count, lines("text =~ /^hello/") + " | grep -c hello");
        // A new collector sends old lines again, and would refill the store.
        nodes.succeeds(KUBECTL + "delete daemonset collector --cascade=foreground && "
            + KUBECTL + "exec deploy/store -c retention -- env MAX_MIB=0 sh /etc/logging/retention.sh");
        assertFalse(nodes.succeeds(lines("text =~ /^hello/")).contains("hello"));
      });
    } finally {
      nodes.succeeds("kubectl delete daemonset talker; " + ADDONS + "disable logging --wipe");
    }
  }

  private void assertThePageFindsALine() {
    var page = BrowserPage.text(nodes, address + "/?namespace=default&pod=talk&container=words&text="
        + URLEncoder.encode("grüße/(1+1) <b> \"a\\b", UTF_8));
    assertTrue(page.matches("(?s).* node1 default talker-\\w+ words Grüße/.*"), page);
    assertTrue(page.contains("Grüße/(1+1) &lt;b&gt; \"a\\b\\\" \\ "), page);
    assertFalse(page.contains("hello"), page);
  }

  private void assertOnlyThisUserReads() {
    var store = nodes.succeeds(KUBECTL + "get pod -l app=store -o jsonpath={..podIP}");
    var fromCollector = KUBECTL + "exec daemonset/collector -- sh -c ";
    nodes.untilContains("404 Not Found", fromCollector + "'echo -e \"GET /query HTTP/1.0\\n\" | nc store 8086'");
    nodes.untilFails("timed out", "kubectl exec daemonset/talker -- nc -w 1 " + store + " 8086");
    nodes.untilFails("refused", KUBECTL + "exec deploy/store -c nginx -- nc " + store + " 8080");
    for (var header : new String[] {"Sec-Fetch-Site: cross-site", "Host: other.test"}) {
      assertEquals("403", nodes.succeeds(
          CURL + "-o /dev/null -w %{http_code} -H '" + header + "' " + address + "/query?q=SHOW+DATABASES"));
    }
  }

  private void interruptStoreAndCollectors() {
    nodes.succeeds("""
        set -e
        kubectl -n keelson-logging scale deploy/store --replicas=0
        kubectl -n keelson-logging delete pods --all
        kubectl exec daemonset/talker -- sh -c 'echo while the store was down >/proc/1/fd/2'
        ./dev node 1 sh -c 'cd /var/log/pods/default_talker-*/words &&
          echo "$(date +%Y-%m-%dT%H:%M:%S.5%:z) stdout F in a rotated file" >0.log.20260101-000000'""");
    nodes.untilContains("error sending HTTP request", KUBECTL + "logs -l app=collector");
    nodes.succeeds(KUBECTL + "scale deploy/store --replicas=1 && " + KUBECTL + "rollout status deploy/store");
  }

  /** A command that prints the talkers' lines as CSV, with node and text in the last columns. */
  private String lines(String condition) {
    return CURL + "-G -H 'Accept: application/csv' " + address + "/query --data-urlencode \"q=SELECT node, text"
        + " FROM lines WHERE namespace = 'default' AND container = 'words' AND " + condition + "\"";
  }

  private void withForwardedPort(Runnable checks) throws IOException, InterruptedException {
    var forward = nodes.shell("exec " + KUBECTL + "port-forward --address=127.0.0.1 deploy/store :8080")
        .redirectErrorStream(true).start();
    try {
      var first = requireNonNull(forward.inputReader(UTF_8).readLine());
      assertTrue(first.startsWith("Forwarding from "), first);
      address = "http://" + first.split(" ", -1)[2];
      checks.run();
    } finally {
      forward.destroy();
      forward.waitFor();
    }
  }
}
