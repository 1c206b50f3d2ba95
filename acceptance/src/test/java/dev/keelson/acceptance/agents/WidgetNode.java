package dev.keelson.acceptance.agents;

import java.io.IOException;

/** Node 2 with {@link SamplePlugin} as a pod, and the pods that use its widgets. */
final class WidgetNode implements AutoCloseable {
  private static final String PLUGIN = """
      apiVersion: v1
      kind: Pod
      metadata: {name: widget-plugin, labels: {case: widgets}}
      spec:
        nodeName: node2
        terminationGracePeriodSeconds: 1
        containers:
        - name: plugin
          image: busybox:1.36
          command: [JAVA_COMMAND]
          volumeMounts: [JAVA_MOUNTS, {name: faults, mountPath: /faults},
            {name: sockets, mountPath: /var/lib/kubelet/device-plugins}]
        volumes: [JAVA_VOLUMES, {name: faults, hostPath: {path: /run/widget-faults, type: DirectoryOrCreate}},
          {name: sockets, hostPath: {path: /var/lib/kubelet/device-plugins, type: Directory}}]
      """;
  private static final String USER = """
      apiVersion: v1
      kind: Pod
      metadata: {name: %s, labels: {case: widgets}}
      spec:
        %s
        terminationGracePeriodSeconds: 1
        containers:
        - name: c
          image: busybox:1.36
          command: [sh, -c, 'trap exit TERM; echo ${WIDGETS:-none} $GPU
            $(head -c 1 /dev/widget >/dev/null 2>&1 && ls /widget); sleep 600 & wait']
          resources: {limits: {example.com/widget: %d}}
      """;

  private final ThreeNodes nodes;

  WidgetNode(ThreeNodes nodes) throws IOException {
    this.nodes = nodes;
    create(PodProgram.insert(SamplePlugin.class, PLUGIN));
  }

  private void create(String manifest) {
    nodes.succeeds("kubectl create -f - <<'END'\n" + manifest + "END");
  }

  void schedule(String pod, int widgets) {
    create(USER.formatted(pod, "", widgets));
  }

  /** Bypasses the scheduler. */
  void assign(String pod, int widgets) {
    create(USER.formatted(pod, "nodeName: node2", widgets));
  }

  void run(String script) {
    nodes.succeeds("./dev node 2 sh -c 'cd /run/widget-faults && " + script + "'");
  }

  void awaitCapacityAndAllocatable(String numbers) {
    nodes.until(numbers, "kubectl get node node2 -o jsonpath='{.status.capacity.example\\.com/widget}"
        + " {.status.allocatable.example\\.com/widget}'");
  }

  void awaitStatus(String pod, String path, String text) {
    nodes.until(text, "kubectl get pod " + pod + " -o jsonpath='" + path + "'");
  }

  @Override
  public void close() {
    nodes.succeeds("kubectl delete pods -l case=widgets --timeout=120s");
    nodes.succeeds("./dev node 2 rm -rf /run/widget-faults /var/lib/kubelet/device-plugins/widget.sock");
  }
}
