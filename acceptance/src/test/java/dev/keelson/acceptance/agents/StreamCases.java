package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs and exec, with slow readers and in every phase of a container. */
abstract class StreamCases {
  private static final String KUBECTL = "kubectl -n streams ";
  /** Its output is more than the sockets on the way hold, and takes longer to read than kubectl's pings are apart. */
  private static final String MUCH = "head -c 8000000 /dev/zero";
  private static final String COUNT_SLOWLY = """
      { all=0
        while piece=$(dd bs=64k count=1 iflag=fullblock status=none | wc -c) && ((piece > 0)); do
          all=$((all + piece)); sleep 0.06
        done; echo $all; }""";
  /** Its hooks and its signal are recorded on its node. */
  private static final String POD = """
      kubectl -n streams apply -f - <<'END'
      apiVersion: v1
      kind: Pod
      metadata: {name: %1$s}
      spec:
        nodeName: node2
        restartPolicy: Never
        terminationGracePeriodSeconds: 600
        volumes: [{name: out, hostPath: {path: /run/streams/%1$s, type: DirectoryOrCreate}}]
        containers:
        - name: c
          image: busybox
          volumeMounts: [{name: out, mountPath: /out}]
          %2$s
      END""";
  private static final String STUBBORN =
      "command: [sh, -c, 'trap \"echo signal | tee -a /out/log\" TERM; echo up; while :; do sleep 0.2; done']\n    ";

  private final ThreeNodes nodes;

  StreamCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @BeforeEach
  void createNamespace() {
    nodes.run("kubectl create namespace streams");
    nodes.until("serviceaccount/default", KUBECTL + "get serviceaccount default -o name");
  }

  @AfterEach
  void deletePods() {
    nodes.succeeds(KUBECTL + "delete pods --all --grace-period=1 && ./dev node 2 rm -rf /run/streams");
  }

  private void run(String name, String container) {
    nodes.succeeds(POD.formatted(name, container));
    nodes.succeeds(KUBECTL + "wait --for=condition=Ready --timeout=300s pod/" + name);
  }

  private static String exec(boolean webSockets) {
    return "KUBECTL_REMOTE_COMMAND_WEBSOCKETS=" + webSockets + " " + KUBECTL + "exec ";
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_slow_reader_gets_all_output_and_the_exit_code(boolean webSockets) {
    run("slow", STUBBORN);
    assertEquals("8000000\n7\n", nodes.succeeds(
        exec(webSockets) + "slow -- sh -c '" + MUCH + "; exit 7' | " + COUNT_SLOWLY + "; echo ${PIPESTATUS[0]}"));
    assertEquals("8000000\n", nodes.succeeds(MUCH + " | " + exec(webSockets) + "-i slow -- cat | " + COUNT_SLOWLY));
  }

  @Test
  void no_stream_ends_with_exit_code_0_when_its_agent_is_killed() {
    run("cut", STUBBORN);
    var codes = nodes.succeeds("""
        out=$(mktemp -d); clients=()
        %s cut -- sh -c 'echo up; sleep 600' >$out/1 & clients+=($!)
        %s cut -- sh -c 'echo up; sleep 600' >$out/2 & clients+=($!)
        kubectl -n streams logs -f cut >$out/3 & clients+=($!)
        timeout 120 sh -c "until test -s $out/1 -a -s $out/2 -a -s $out/3; do sleep 0.2; done" || exit
        ./dev node 2 kill -9 $(./dev node 2 pgrep -of 'Main agent')
        for client in ${clients[@]}; do wait $client; echo $?; done; rm -r $out""".formatted(exec(true), exec(false)));
    assertEquals("1\n1\n1\n", codes);
    nodes.until("back", KUBECTL + "exec cut -- echo back");
  }

  @Test
  void a_container_takes_commands_during_its_post_start_hook() {
    nodes.succeeds(POD.formatted("hooked", STUBBORN
        + "lifecycle: {postStart: {exec: {command: [sh, -c, 'until test -e /out/go; do sleep 0.2; done']}}}"));
    nodes.until("in", KUBECTL + "exec hooked -- echo in");
    assertEquals("Pending", nodes.succeeds(KUBECTL + "get pod hooked -o jsonpath={.status.phase}"));
    nodes.succeeds(KUBECTL + "exec hooked -- touch /out/go");
    nodes.until("Running", KUBECTL + "get pod hooked -o jsonpath={.status.phase}");
  }

  @Test
  void a_container_that_could_not_be_started_has_an_empty_log() {
    nodes.succeeds(POD.formatted("unstartable", "command: [/no/such/program]"));
    nodes.until("StartError",
        KUBECTL + "get pod unstartable -o jsonpath='{.status.containerStatuses[0].state.terminated.reason}'");
    assertEquals("", nodes.succeeds(KUBECTL + "logs unstartable"));
  }

  @Test
  void a_container_that_is_stopped_for_its_liveness_becomes_unready() {
    run("unhealthy", STUBBORN + """
        livenessProbe: {exec: {command: [test, '!', -e, /out/ill]}, periodSeconds: 1, timeoutSeconds: 60}
            readinessProbe: {exec: {command: [test, '!', -e, /out/log]}, periodSeconds: 1, timeoutSeconds: 60}
            lifecycle: {preStop: {exec: {command: [sh, -c, 'echo hook >>/out/log']}}}""");
    nodes.succeeds(KUBECTL + "exec unhealthy -- touch /out/ill");
    nodes.until("false", KUBECTL + "get pod unhealthy -o jsonpath='{.status.containerStatuses[0].ready}'");
    nodes.until("hook\nsignal", KUBECTL + "exec unhealthy -- cat /out/log");
  }

  @Test
  void a_pod_that_is_deleted_by_force_gets_its_hook_and_its_signal_and_is_killed() {
    run("forced", STUBBORN + "lifecycle: {preStop: {exec: {command: [sh, -c, 'echo hook >>/out/log']}}}");
    var log = nodes.succeeds("timeout 120 " + KUBECTL + "logs -f forced | { read -r up; " + KUBECTL
        + "delete pod forced --force >&2; cat; }");
    assertEquals("signal\n", log);
    nodes.until("hook\nsignal", "./dev node 2 cat /run/streams/forced/log");
  }
}
