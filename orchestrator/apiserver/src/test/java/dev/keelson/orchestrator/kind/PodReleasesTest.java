package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.subresource.PodBinding;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the server treats pods, by release. */
final class PodReleasesTest {
  private static final PodWrites LATEST = new PodWrites(Release.LATEST);

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      33 | hostUsers: false                                       | /spec/hostUsers
      33 | securityContext: {supplementalGroupsPolicy: Strict}    | /spec/securityContext/supplementalGroupsPolicy
      34 | resources: {limits: {cpu: 1}}                          | /spec/resources
      34 | resourceClaims: [{name: a, resourceClaimName: a}]      | /spec/resourceClaims
      34 | topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, \
      labelSelector: {}, matchLabelKeys: [a]}] | /spec/topologySpreadConstraints/0/labelSelector/matchExpressions
      35 | hostnameOverride: a.b                                  | /spec/hostnameOverride
      35 | volumes: [{name: v, image: {reference: i}}]            | /spec/volumes
      35 | containers: [{restartPolicy: Never}]                   | /spec/containers/0/restartPolicy
      """)
  void a_field_is_stored_from_its_release_on(int minor, String spec, String field) {
    var pod = PodWrites.in(minor).created(spec);
    assertEquals("", PodWrites.in(minor).errors(pod));
    assertFalse(pod.at(field).isMissingNode());
    assertTrue(PodWrites.in(minor - 1).created(spec).at(field).isMissingNode());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {limits: {cpu: 1, memory: 1Gi}} | {}                      | cpu=1,memory=1Gi    | Guaranteed
      {limits: {cpu: 1, memory: 1Gi}} | {requests: {cpu: 100m}} | cpu=100m,memory=1Gi | Burstable
      {requests: {cpu: 1}}            | {limits: {memory: 1Gi}} | cpu=1               | Burstable
      {requests: {cpu: 1}} | {limits: {memory: 1Gi, hugepages-2Mi: 4Mi}} | cpu=1,hugepages-2Mi=4Mi,memory=1Gi \
      | Burstable
      """)
  void pod_level_requests_have_defaults(String ofPod, String ofContainer, String requests, String qos) {
    var pod = LATEST.created("resources: " + ofPod + ", containers: [{resources: " + ofContainer + "}]");
    assertEquals(requests, PodAmounts.requestsOf(Pod.of(pod).spec()).text());
    assertEquals(qos, pod.at("/status/qosClass").asText());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      36 | resources: {requests: {cpu: 1}}, containers: [{resources: {requests: {cpu: 2}}}] \
      | spec.resources.requests[cpu]: Invalid value: "1": must be greater than or equal to aggregate container \
      requests of 2
      36 | hostUsers: false, hostPID: true | spec.HostPID: Forbidden: when `hostUsers` is false
      36 | hostnameOverride: a, hostNetwork: true \
      | spec.hostnameOverride: Forbidden: may not be specified when hostNetwork is true
      36 | volumes: [{name: v, image: {}}] | spec.volumes[0].image.reference: Required value
      36 | volumes: [{name: v, image: {reference: i}}], \
      containers: [{volumeMounts: [{name: v, mountPath: /v, subPath: a}]}] | ~~
      36 | containers: [{resources: {claims: [{name: a}]}}] | spec.containers[0].resources.claims[0]: Not found: "a": \
      must be one of the names in pod.spec.resourceClaims which is empty
      36 | volumes: [{name: v, secret: {secretName: s}}], \
      containers: [{env: [{name: A, valueFrom: {fileKeyRef: {volumeName: v, path: p, key: A}}}]}] \
      | spec.containers[0].env[0].valueFrom.fileKeyRef.volumeName: Invalid value: "v": referenced volume must be of \
      type emptyDir
      36 | containers: [{restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In}}]}] \
      | spec.containers[0].restartPolicy: Required value: must specify restartPolicy when restart rules are used
      35 | containers: [{restartPolicy: Never, \
      restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In}}]}] \
      | spec.containers[0].restartPolicyRules[0].action: Unsupported value: "RestartAllContainers": supported \
      values: "Restart"
      """)
  void new_fields_are_validated(int minor, String spec, String errors) {
    assertEquals(errors, PodWrites.in(minor).errors(PodWrites.in(minor).created(spec)));
  }

  @Test
  void workloads_with_an_unmasked_proc_outlive_the_upgrade() {
    var pod = LATEST.created("containers: [{securityContext: {procMount: Unmasked}}]");
    assertEquals("", PodWrites.in(32).errors(pod));
    assertEquals("spec.containers[0].securityContext.procMount: Invalid value: \"Unmasked\": `hostUsers` must be false"
        + " to use `Unmasked`", LATEST.errors(pod));
    assertEquals("", LATEST.write("", pod.deepCopy(), pod));
    pod.withObjectProperty("metadata").set("ownerReferences",
        Yaml.node("[{apiVersion: apps/v1, kind: ReplicaSet, name: r, uid: u, controller: true}]"));
    assertEquals("", LATEST.errors(pod));
  }

  /** The pod has the limit {@code memory: 2} and requests 1 in the given place. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      32 | containers: [{%s}] | {}                       | ~~
      33 | containers: [{%s}] | {memory: 3}              | ~~
      33 | containers: [{%s}] | {memory: 1}              | spec.containers[0].resources.limits[memory]: Forbidden: \
      memory limits cannot be decreased unless resizePolicy is RestartContainer
      34 | containers: [{%s}] | {memory: 1}              | ~~
      34 | containers: [{%s}] | {memory: 1, cpu: 1}      | spec: Invalid value: "Burstable": Pod QOS Class may not \
      change as a result of resizing
      34 | containers: [{%s}] | {}                       | spec.containers[0].resources.limits: Forbidden: resource \
      limits cannot be removed
      34 | containers: [{%s}] | {memory: 2, ephemeral-storage: 1} \
      | spec: Forbidden: only cpu and memory resources are mutable
      33 | initContainers: [{name: i, restartPolicy: Always, %s}] | {memory: 3} | ~~
      35 | initContainers: [{name: i, %s}] | {memory: 3} \
      | spec: Forbidden: resources for non-sidecar init containers are immutable
      36 | initContainers: [{name: i, %s}] | {memory: 3} | ~~
      35 | %s                 | {memory: 3} | []: Forbidden: pods with pod-level resources cannot be resized
      36 | %s                 | {memory: 3}              | ~~
      """)
  void what_a_resize_may_change(int minor, String place, String limits, String errors) {
    var writes = PodWrites.in(minor);
    var resources = "resources: {requests: {memory: 1}, limits: %s}";
    var old = writes.created(place.replace("%s", resources.formatted("{memory: 2}")));
    var desired = writes.pod(place.replace("%s", resources.formatted(limits))).path("spec");
    ObjectNode pod = old.deepCopy().set("spec", desired.deepCopy());
    assertEquals(errors, writes.write("resize", pod, old));
    assertTrue(!errors.isEmpty() || desired.equals(pod.path("spec")));
  }

  @Test
  void a_resize_discards_other_changes_and_needs_an_agent_that_reports_resources() {
    var old = LATEST.created("");
    var pod = old.deepCopy();
    pod.withObject("/spec/containers/0").put("image", "other");
    assertEquals("", LATEST.write("resize", pod, old));
    assertEquals(old, pod);
    old.withObject("/status").set("containerStatuses", Yaml.node("[{name: c, state: {running: {}}}]"));
    assertEquals("spec: Forbidden: Pod running on node without support for resize",
        LATEST.write("resize", old.deepCopy(), old));
  }

  @Test
  void observed_generations_are_stored_since_1_34_and_cannot_be_cleared() {
    var old = LATEST.created("");
    var observed = withStatus(old, "observedGeneration: 2, conditions: [{type: Ready, observedGeneration: 2}]");
    var dropped = observed.deepCopy();
    assertEquals("", PodWrites.in(33).write("status", dropped, old));
    assertEquals(List.of(), dropped.findValues("observedGeneration"));
    var cleared = withStatus(old, "conditions: [{type: Ready}]");
    assertEquals("", PodWrites.in(34).write("status", cleared, observed));
    assertEquals(List.of("2", "2"), cleared.findValuesAsText("observedGeneration"));
  }

  @ParameterizedTest
  @CsvSource({"Restart, 42, true", "Restart, 1, false", "RestartAllContainers, 1, true"})
  void a_terminated_container_runs_again_only_if_a_rule_allows_it(String action, int code, boolean allowed) {
    var pod = LATEST.created("containers: [{restartPolicy: Never, restartPolicyRules: [{action: " + action
        + ", exitCodes: {operator: In, values: [42]}}]}]");
    var old = withStatus(pod, "containerStatuses: [{name: c, state: {terminated: {exitCode: " + code + "}}}]");
    var running = withStatus(pod, "containerStatuses: [{name: c, state: {running: {}}}]");
    assertEquals(allowed, LATEST.write("status", running, old).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"34, false", "35, true"})
  void a_binding_adds_labels_and_ends_the_nomination_since_1_35(int minor, boolean newer) {
    var writes = PodWrites.in(minor);
    var old = withStatus(writes.created(""), "nominatedNodeName: m");
    var pod = PodBinding.bind(Pod.of(old),
        Binding.of(Yaml.object("{metadata: {labels: {zone: z}}, target: {name: m}}")), "").tree();
    assertEquals("", writes.write("binding", pod, old));
    assertEquals(newer, pod.at("/metadata/labels").has("zone"));
    assertEquals(newer, !pod.path("status").has("nominatedNodeName"));
    assertEquals(newer, !writes.write("status", withStatus(pod, "nominatedNodeName: other"), pod).isEmpty());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      containers: [{ports: [{containerPort: 1}, {containerPort: 1}, {containerPort: 1, protocol: UDP}]}] \
      | spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]
      containers: [{env: [{name: a}, {name: a, value: '$(a)b'}, {name: a}]}] \
      | spec.containers[0].env[2]: hides previous definition of "a", which may be dropped when using apply
      containers: [{resources: {requests: {memory: 100m}}}] \
      | spec.containers[0].resources.requests[memory]: fractional byte value "100m" is invalid, must be an integer
      volumes: [{name: v, secret: {secretName: s, items: [{path: p/}, {path: pq}, {path: p/q}]}}] \
      | volume "v" (Secret "s"): overlapping paths: "p/q" with "p"
      nodeSelector: {beta.kubernetes.io/os: linux} \
      | spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use "kubernetes.io/os" instead
      """)
  void likely_mistakes_cause_warnings(String spec, String warning) {
    assertEquals(List.of(warning), LATEST.warnings(spec));
    assertEquals(List.of(), PodWrites.in(32).warnings(spec));
  }

  private static ObjectNode withStatus(ObjectNode pod, String status) {
    return pod.deepCopy().set("status", Yaml.object("{qosClass: BestEffort, " + status + "}"));
  }

  @Test
  void errors_of_volumes_are_those_of_kubernetes_in_every_release() {
    var pod = LATEST.created("volumes: [{name: v, emptyDir: {}, downwardAPI: {}}],"
        + " containers: [{volumeMounts: [{name: v, mountPath: /v}]}]");
    assertEquals("spec.volumes[0].downwarAPI: Forbidden: may not specify more than 1 volume type;"
        + "spec.containers[0].volumeMounts[0].name: Not found: \"v\"", LATEST.errors(pod));
    assertEquals(LATEST.errors(pod), PodWrites.in(32).errors(pod));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {runAsGroup: 1}                                  | {runAsGroup: 1, runAsUser: 0}
      {runAsGroup: 1, allowPrivilegeEscalation: false} | {runAsGroup: 1}
      """)
  void an_update_cannot_add_or_remove_a_zero(String before, String after) {
    var old = LATEST.created("containers: [{securityContext: " + before + "}]");
    var pod = old.deepCopy();
    pod.withObject("/spec/containers/0").set("securityContext", Yaml.node(after));
    assertTrue(LATEST.write("", pod, old).startsWith("spec: Forbidden: pod updates may not change"));
  }

  @Test
  void a_negative_grace_period_becomes_one_second() {
    var old = PodWrites.in(32).created("terminationGracePeriodSeconds: -1");
    var pod = old.deepCopy();
    assertEquals("", LATEST.write("", pod, old));
    assertEquals(List.of(-1, 1),
        Stream.of(old, pod).map(each -> each.at("/spec/terminationGracePeriodSeconds").asInt()).toList());
  }

  @ParameterizedTest
  @CsvSource({"32, Pending", "33, ''"})
  void only_1_32_has_a_default_phase(int minor, String phase) {
    assertEquals(phase, PodWrites.in(minor).pod("").at("/status/phase").asText());
    assertEquals("Pending", PodWrites.in(minor).created("").at("/status/phase").asText());
  }

  @ParameterizedTest
  @CsvSource({"36, Never, Never, false", "32, Never, Never, true", "36, OnFailure, Never, true",
      "36, Never, Always, true"})
  void a_completed_init_container_runs_again_only_in_a_pod_that_can_get_a_new_sandbox(
      int minor, String policy, String own, boolean allowed) {
    var pod = LATEST.created("restartPolicy: " + policy + ", initContainers: [{name: i, restartPolicy: " + own + "}]");
    var old = withStatus(pod, "initContainerStatuses: [{name: i, state: {terminated: {exitCode: 0}}}]");
    var running = withStatus(pod, "initContainerStatuses: [{name: i, state: {running: {}}}]");
    assertEquals(allowed, PodWrites.in(minor).write("status", running, old).isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"'2001:db8::1', true", "10.0.0.2, false"})
  void a_pod_has_one_address_per_family(String second, boolean allowed) {
    var old = LATEST.created("");
    var pod = withStatus(old, "podIPs: [{ip: 10.0.0.1}, {ip: '" + second + "'}]");
    assertEquals(allowed, LATEST.write("status", pod, old).isEmpty());
  }

  @Test
  void the_address_of_a_pod_is_the_first_of_its_addresses() {
    var old = LATEST.created("");
    var pod = withStatus(old, "podIP: 10.0.0.1, podIPs: [{ip: 10.0.0.2}]");
    assertEquals("", LATEST.write("status", pod, old));
    assertEquals(List.of("10.0.0.1"), pod.findValuesAsText("ip"));
  }
}
