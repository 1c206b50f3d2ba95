package dev.keelson.acceptance.install;

import static dev.keelson.acceptance.install.InstalledCluster.KUBECTL;
import static dev.keelson.acceptance.install.InstalledCluster.MACHINES;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** An application's users and its controller: one fetches its page, the other keeps creating Secrets. */
final class SteadyClient {
  private static final String FETCH = """
      while :; do
        { curl -fsS -m 120 -o /dev/null http://10.0.0.4:%d && echo page || date +%%T; } >>/root/fetches 2>&1
        sleep 0.5
      done
      """.formatted(WebApplication.PORT);

  /**
   * Has the token and the CA of a pod, and uses the Service of the API, as that pod would. A connection that is refused
   * (curl's status 7) carried no request, so the client may connect again. Arguments: the pod's UID, the number of
   * attempts, and the seconds between writes.
   */
  private static final String WRITE = """
      account=$(echo /var/lib/kubelet/pods/"$1"/volumes/*projected/kube-api-access-*)
      for ((n = 1; ; n++)); do
        for ((attempt = 0; attempt < $2; attempt++)); do
          status=0 began=$(date +%T.%3N)
          code=$(curl -sS -m 70 -o /root/answer --stderr /root/error -w '%{http_code}' --cacert "$account/ca.crt" \\
            -H "Authorization: Bearer $(<"$account/token")" -H 'Content-Type: application/json' \\
            -d '{"metadata": {"name": "write-'$n'"}, "stringData": {"n": "'$n'"}}' \\
            https://10.96.0.1/api/v1/namespaces/default/secrets) || status=$?
          ((status == 7)) || break
          sleep 0.2
        done
        [[ $code == 201 ]] || code+=" from $began to $(date +%T.%3N): $(cat /root/error /root/answer | tr -d '\\n')"
        echo "$n $code" >>/root/writes
        : >/root/answer
        sleep "$3"
      done
      """;

  /** Starts, exits and warnings. They show whether a server was stopping, had crashed, or was still an endpoint. */
  private static final String EVENTS = """
      journalctl --no-pager -o short-precise -u keelson-server -u keelson-agent |
        awk '!/"level":"info"/ || /Shutting down|Serving securely|API servers are/' | tail -n 40 | cut -c -300
      """;

  private final Site site;
  private final Shell node;

  /** Returns when the first write is acknowledged. */
  SteadyClient(Site site, Shell node) {
    this(site, node, 20, 1);
  }

  private SteadyClient(Site site, Shell node, int attempts, double pauseSeconds) {
    this.site = site;
    this.node = node;
    site.share("fetch.sh", FETCH);
    site.share("write.sh", WRITE);
    node.succeeds("""
        kubectl create role writer --verb=create --resource=secrets
        kubectl create rolebinding writer --role=writer --serviceaccount=default:default
        kubectl run writer --image=busybox:1.36 --overrides='{"spec": {"nodeName": "m4"}}' -- sleep 100000
        """);
    node.until("Running", "kubectl get pod writer -o jsonpath='{.status.phase}'");
    node.succeeds("""
        touch /root/writes
        systemd-run --unit=fetch bash /mnt/fetch.sh
        systemd-run --unit=write bash /mnt/write.sh "$(kubectl get pod writer -o jsonpath='{.metadata.uid}')" %d %s
        """.formatted(attempts, pauseSeconds));
    awaitWrite();
  }

  /** Writes more often, and counts a refused connection as a failure. */
  static SteadyClient withoutRetries(Site site, Shell node) {
    return new SteadyClient(site, node, 1, 0.25);
  }

  /** No write may fail from the last one before the step to the first one after it. */
  void assertNoWriteFailsDuring(Runnable step) {
    int first = awaitWrite();
    step.run();
    int last = awaitWrite();
    assertEquals(List.of(), writes().subList(first, last).stream().filter(line -> !isAcknowledged(line)).toList(),
        () -> MACHINES.stream().map(number -> site.machine(number).run(EVENTS).out()).collect(joining()));
  }

  /** Waits for a write that begins after this call and is acknowledged, and returns its number. */
  int awaitWrite() {
    var later = "awk '$1 > " + (writes().size() + 1) + " && $2 == 201 { print $1; exit }' /root/writes | grep .";
    node.untilContains("", later);
    return Integer.parseInt(node.succeeds(later).strip());
  }

  /** The numbers of the writes that are acknowledged by now. */
  Set<String> acknowledged() {
    return new TreeSet<>(
        writes().stream().filter(SteadyClient::isAcknowledged).map(line -> line.split(" ", 2)[0]).toList());
  }

  void assertStored(Set<String> numbers) {
    var list = KUBECTL + "kubectl get secrets -o go-template='{{range .items}}{{.data.n | base64decode}} {{end}}'";
    node.untilContains("", list);
    var lost = new TreeSet<>(numbers);
    List.of(node.succeeds(list).split(" ", -1)).forEach(lost::remove);
    assertEquals(Set.of(), lost, "acknowledged writes that are lost");
  }

  /** The page was there each time. */
  void stop() {
    assertEquals("page\n", node.succeeds("systemctl stop fetch write; sort -u /root/fetches"));
  }

  private List<String> writes() {
    return node.succeeds("cat /root/writes").lines().toList();
  }

  private static boolean isAcknowledged(String line) {
    return line.matches("\\d+ 201");
  }
}
