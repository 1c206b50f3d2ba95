package dev.keelson.orchestrator.view;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.coordination.v1.LeaseSpec;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.Probe;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ViewTest {
  @Test
  void absent_and_null_values_are_empty_or_zero() {
    for (var text : List.of("{}", "{spec: null}", """
        metadata: {creationTimestamp: null}
        spec: {nodeName: null, hostNetwork: null, priority: null, activeDeadlineSeconds: null, hostUsers: null,
          containers: null, nodeSelector: null, affinity: null, restartPolicy: null}
        """)) {
      var pod = Pod.of(Yaml.object(text));
      var spec = pod.spec();
      assertEquals("", spec.nodeName());
      assertFalse(spec.hasNodeName());
      assertFalse(spec.hostNetwork());
      assertEquals(OptionalInt.empty(), spec.priority());
      assertEquals(OptionalLong.empty(), spec.activeDeadlineSeconds());
      assertEquals(Optional.empty(), spec.hostUsers());
      assertEquals(Optional.empty(), pod.metadata().creationTimestamp());
      assertEquals(List.of(), spec.containers());
      assertEquals(Map.of(), spec.nodeSelector());
      assertEquals(RestartPolicy.UNSET, spec.restartPolicy());
      assertFalse(spec.affinity().nodeAffinity().isPresent());
      assertEquals(Yaml.object(text), pod.json(), "reading creates nothing");
    }
  }

  @Test
  void an_optional_zero_is_present() {
    var spec = PodSpec.of(Yaml.object("{priority: 0, hostUsers: false}"));
    assertEquals(OptionalInt.of(0), spec.priority());
    assertEquals(Optional.of(false), spec.hostUsers());
  }

  @Test
  void an_absent_struct_is_changed_only_through_edit() {
    var pod = Pod.of(Yaml.object("{spec: null}"));
    var absent = pod.spec();
    assertThrows(IllegalStateException.class, () -> absent.setNodeName("a"));
    assertTrue(absent.copy().isPresent());
    pod.editSpec().setNodeName("a");
    assertEquals(Yaml.object("{spec: {nodeName: a}}"), pod.json());
  }

  @Test
  void unknown_fields_and_the_order_survive_a_change() {
    var pod = Pod.of(Yaml.object("{future: 1, spec: {nodeName: a, later: [b]}}")).copy();
    pod.editSpec().setNodeName("c");
    assertEquals(Yaml.object("{future: 1, spec: {nodeName: c, later: [b]}}").toString(), pod.toString());
  }

  @Test
  void a_frozen_tree_throws_and_its_copy_can_be_changed() {
    var tree = Yaml.object("{nodeName: a, nodeSelector: {k: v}, containers: [{name: c}]}");
    var frozen = PodSpec.of(FrozenTrees.freeze(tree.deepCopy()));
    List<Consumer<PodSpec>> changes = List.of(PodSpec::removeNodeName, PodSpec::editAffinity,
        spec -> spec.setNodeName("b"), spec -> spec.editNodeSelector().put("k", "w"),
        spec -> spec.editContainers().add(Container.empty()), spec -> spec.containers().getFirst().setImage("i"));
    for (var change : changes) {
      assertThrows(UnsupportedOperationException.class, () -> change.accept(frozen));
      var copy = frozen.copy();
      change.accept(copy);
      assertFalse(copy.sameAs(frozen));
    }
    assertEquals(tree, frozen.json());
  }

  @Test
  void a_setter_shares_a_struct_and_removes_an_absent_one() {
    var spec = PodSpec.empty();
    var pod = Pod.empty().setSpec(spec);
    assertTrue(pod.shallowCopy().spec().isSharedWith(spec));
    assertFalse(pod.copy().spec().isSharedWith(spec));
    assertEquals("{}", pod.setSpec(PodSpec.ABSENT).toString());
  }

  @Test
  void an_enumeration_is_written_as_its_text() {
    var spec = PodSpec.empty().setRestartPolicy(RestartPolicy.ON_FAILURE);
    assertEquals(Yaml.object("{restartPolicy: OnFailure}"), spec.json());
    assertEquals(RestartPolicy.ON_FAILURE, spec.restartPolicy());
    assertEquals("{}", spec.setRestartPolicy(RestartPolicy.UNSET).toString());
  }

  @Test
  void a_default_replaces_null_and_empty_text_and_zero_without_a_pointer() {
    var probe = Probe.of(Yaml.object("{periodSeconds: 0, terminationGracePeriodSeconds: null, httpGet: {path: ''}}"));
    probe.setPeriodSecondsIfUnset(10);
    probe.setTerminationGracePeriodSecondsIfUnset(30);
    probe.httpGet().setPathIfUnset("/");
    assertEquals(
        Yaml.object("{periodSeconds: 10, terminationGracePeriodSeconds: 30, httpGet: {path: /}}"), probe.json());
  }

  @Test
  void a_default_does_not_write_to_a_field_that_is_set() {
    var text = "{priority: 0, hostUsers: false, schedulerName: a, restartPolicy: Sometimes}";
    var frozen = PodSpec.of(FrozenTrees.freeze(Yaml.object(text)));
    frozen.setPriorityIfUnset(1);
    frozen.setHostUsersIfUnset(true);
    frozen.setSchedulerNameIfUnset("b");
    frozen.setRestartPolicyIfUnset(RestartPolicy.ALWAYS);
    assertTrue(frozen.sameAs(PodSpec.of(Yaml.object(text))));
  }

  @Test
  void an_invalid_time_is_read_as_the_zero_time() {
    for (var text : List.of("00-1-12-31T23:00:00Z", "10000-01-01T00:59:59Z")) {
      assertEquals(Optional.of(Times.ZERO), ObjectMeta.empty().setCreationTimestampText(text).creationTimestamp());
      assertEquals(Optional.of(Times.ZERO), LeaseSpec.empty().setRenewTimeText(text).renewTime());
    }
  }

  @Test
  void an_unrecognized_value_keeps_its_text_and_cannot_be_written() {
    var spec = PodSpec.of(Yaml.object("{restartPolicy: Sometimes}"));
    assertEquals(RestartPolicy.UNRECOGNIZED, spec.restartPolicy().orElse(RestartPolicy.ALWAYS));
    assertThrows(IllegalArgumentException.class, () -> spec.setRestartPolicy(RestartPolicy.UNRECOGNIZED));
    assertEquals("Sometimes", spec.restartPolicyText());
  }

  @Test
  void omit_empty_keeps_pointers_required_fields_and_values() {
    var kept = "priority: 0, hostUsers: false, affinity: {}, containers: [], hostPID: true, hostname: '0', future: 0";
    var spec = PodSpec.of(Yaml.object("{nodeName: '', hostIPC: false, volumes: [], nodeSelector: {}, " + kept + "}"));
    assertEquals(Yaml.object("{" + kept + "}"), spec.omitEmpty().json());
  }

  @Test
  void a_long_equals_the_one_that_is_parsed() {
    for (long value : new long[] {1, 1L << 40}) {
      assertEquals(Yaml.object("{generation: " + value + "}"), ObjectMeta.empty().setGeneration(value).json());
    }
  }

  @Test
  void a_time_has_the_precision_of_its_field() {
    var time = Instant.parse("2026-01-02T03:04:05.123456Z");
    assertEquals("2026-01-02T03:04:05Z", ObjectMeta.empty().setCreationTimestamp(time).creationTimestampText());
    assertEquals(Optional.of(time), LeaseSpec.empty().setRenewTime(time).renewTime());
  }

  @Test
  void a_merge_patch_can_hold_nulls() {
    var spec = PodSpec.empty();
    spec.setNull(PodSpec.AFFINITY_FIELD);
    spec.editNodeSelector().putNull("k");
    assertEquals(Yaml.object("{affinity: null, nodeSelector: {k: null}}"), spec.json());
  }
}
