package dev.keelson.acceptance.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.acceptance.cluster.Manifests;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** What users see of their containers. */
abstract class ContainerCases {
  private final ThreeNodes nodes;

  ContainerCases(ThreeNodes nodes) {
    this.nodes = nodes;
  }

  @Test
  void people_look_into_their_containers() {
    nodes.succeeds("kubectl run look --image=busybox --restart=Never --command -- sh -c 'echo begun; sleep 3600'"
        + " && kubectl wait --for=condition=Ready pod/look --timeout=300s");
    nodes.until("begun", "kubectl logs look");
    var ended = nodes.run("kubectl exec look -- sh -c 'echo out; exit 7'");
    assertTrue(ended.out().startsWith("out\n"), ended.out());
    assertEquals(7, ended.exit());
    assertEquals("a b\n", nodes.succeeds("printf 'a b\\n' | kubectl exec -i look -- cat"));
    nodes.succeeds("kubectl cp dev look:/tmp/dev && kubectl exec look -- cat /tmp/dev | cmp - dev");
    nodes.untilContains("Address", "kubectl exec look -- nslookup kubernetes.default.svc.cluster.local");
  }

  @TestFactory
  Stream<DynamicTest> containerd_1_refuses_pods_that_it_would_run_wrongly() throws IOException {
    return withContainerd(1, "node1");
  }

  @TestFactory
  Stream<DynamicTest> containerd_2_has_user_namespaces_and_image_volumes() throws IOException {
    return withContainerd(2, "node3");
  }

  /** The manifests select this node. */
  private Stream<DynamicTest> withContainerd(int major, String node) throws IOException {
    var runtime = nodes.runtimeOf(node);
    assumeTrue(runtime.startsWith("containerd://" + major + "."), node + " runs " + runtime);
    return new Manifests(Manifests.FILES.resolve("containerd-" + major), nodes::succeeds, nodes::await).tests();
  }

  @Test
  void what_goes_wrong_is_told_in_words_that_people_know() {
    nodes.succeeds("kubectl run lost --image=there-is-no.invalid/such:1 && kubectl run crash --image=busybox"
        + " --command -- sh -c 'echo no luck > /dev/termination-log; exit 3'");
    nodes.untilContains("ImagePullBackOff", "kubectl get pod lost");
    nodes.untilContains("CrashLoopBackOff", "kubectl get pod crash");
    nodes.untilContains("no luck", "kubectl describe pod crash");
  }
}
