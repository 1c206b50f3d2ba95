package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Reviews;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.status.FieldError;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workloads that an earlier version of Keelson stored, and whose templates are invalid now. */
final class StoredTemplatesTest {
  private static final Registry REGISTRY = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);
  private static final Resource DEPLOYMENTS = resource("apps/v1", "deployments");
  private static final Resource REPLICA_SETS = resource("apps/v1", "replicasets");
  private static final Resource PODS = resource("v1", "pods");
  private static final BuiltInKinds LATEST = new BuiltInKinds(Release.LATEST);

  @ParameterizedTest
  @ValueSource(strings = {
    "os: {name: windows}, securityContext: {runAsUser: 1}",
    "os: {name: linux}, containers: [{securityContext: {windowsOptions: {}}}]",
    "containers: [{securityContext: {procMount: Unmasked}}]",
    "containers: [{env: [{name: A, valueFrom: {fieldRef: {apiVersion: v2, fieldPath: metadata.name}}}]}]",
    "volumes: [{name: v, nfs: {server: s, path: p}}], containers: [{volumeMounts: [{name: v, mountPath: /v}]}]",
    "containers: [{env: [{name: A, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 2Mi}}}]}]",
    "volumes: [{name: v, projected: {sources: [{secret: {name: s, items: [{key: a, path: p}, {key: b, path: p}]}}]}}]",
    "hostNetwork: true, securityContext: {sysctls: [{name: net.core.somaxconn, value: '1'}]}",
    "hostAliases: [{ip: '::ffff:192.0.2.1', hostnames: [a]}]"})
  void they_can_be_changed_and_still_get_their_pods(String spec) {
    var stored = deployment(spec);
    assertEquals(List.of(), new BuiltInKinds(Release.V1_32).checkCreate(DEPLOYMENTS, stored));
    assertNotEquals(List.of(), LATEST.checkCreate(DEPLOYMENTS, stored));

    var changed = withFirstContainer(stored, "{name: first, image: i}");
    assertEquals(List.of(), LATEST.checkUpdate(DEPLOYMENTS, "", changed, stored));
    assertEquals(List.of(), created(REPLICA_SETS, owned(changed.deepCopy())));
    var pod = changed.withObject("/spec/template");
    pod.withObject("/metadata").put("name", "p").put("namespace", "default");
    assertNotEquals(List.of(), created(PODS, pod.deepCopy()));
    assertEquals(List.of(), created(PODS, owned(pod)));
  }

  @Test
  void a_key_that_a_spread_constraint_lists_twice_does_not_stop_the_pods() {
    var pod = PodWrites.in(36).pod("topologySpreadConstraints: [{maxSkew: 1, topologyKey: z,"
        + " whenUnsatisfiable: DoNotSchedule, labelSelector: {}, matchLabelKeys: [a, a]}]");
    assertNotEquals(List.of(), created(PODS, pod.deepCopy()));
    assertEquals(List.of(), created(PODS, owned(pod)));
  }

  @Test
  void the_earlier_checks_still_apply_to_them() {
    var stored = deployment("os: {name: windows}, securityContext: {runAsUser: 1}");
    var changed = withFirstContainer(stored, "{name: first}");
    var error = FieldError.required("spec.template.spec.containers[0].image", "");
    assertEquals(List.of(error), LATEST.checkUpdate(DEPLOYMENTS, "", changed, stored));
    assertTrue(created(REPLICA_SETS, owned(changed)).contains(error));
  }

  @Test
  void a_valid_workload_cannot_become_one_of_them() {
    var valid = deployment("");
    var changed = withFirstContainer(valid, "{name: first, image: i, securityContext: {procMount: Unmasked}}");
    assertEquals(List.of("spec.template.spec.containers[0].securityContext.procMount"),
        LATEST.checkUpdate(DEPLOYMENTS, "", changed, valid).stream().map(FieldError::path).toList());
  }

  private static ObjectNode deployment(String spec) {
    var deployment = Yaml.object("{metadata: {name: d, namespace: default, resourceVersion: '1'},"
        + " spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}}}}");
    deployment.withObject("/spec/template").set("spec", PodWrites.in(32).pod(spec).path("spec"));
    LATEST.defaults(DEPLOYMENTS, deployment);
    return deployment;
  }

  /** A strategic merge patch adds items at the front, which changes the paths of all errors. */
  private static ObjectNode withFirstContainer(ObjectNode deployment, String container) {
    var changed = deployment.deepCopy();
    changed.withArray("/spec/template/spec/containers").insert(0, Yaml.node(container));
    LATEST.defaults(DEPLOYMENTS, changed);
    return changed;
  }

  private static ObjectNode owned(ObjectNode object) {
    object.withObject("/metadata").set("ownerReferences",
        Yaml.node("[{apiVersion: example.com/v1, kind: Owner, name: o, uid: u, controller: true}]"));
    return object;
  }

  private static List<FieldError> created(Resource resource, ObjectNode object) {
    LATEST.prepareCreate(resource, object, Reviews.ADMIN);
    return LATEST.checkCreate(resource, object);
  }

  private static Resource resource(String version, String plural) {
    return REGISTRY.find(GroupVersion.of(version), plural).orElseThrow();
  }
}
