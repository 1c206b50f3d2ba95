package dev.keelson.orchestrator.controller.pods;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class PodsTest {
  private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");

  @Test
  void pods_that_ended_or_end_do_not_count() {
    assertTrue(Pods.isActive(pod("{status: {phase: Running}}")));
    assertTrue(Pods.isActive(pod("{}")));
    assertFalse(Pods.isActive(pod("{status: {phase: Succeeded}}")));
    assertFalse(Pods.isActive(pod("{status: {phase: Failed}}")));
    assertFalse(Pods.isActive(pod("{metadata: {deletionTimestamp: '2026-11-21T12:00:00Z'}}")));
  }

  @Test
  void a_ready_pod_is_available_after_the_time_it_is_asked_for() {
    var pod = pod("""
        status: {conditions: [{type: Ready, status: "True", lastTransitionTime: "2026-11-21T11:59:50Z"}]}
        """);
    assertTrue(Pods.isAvailable(pod, 0, NOON));
    assertTrue(Pods.isAvailable(pod, 10, NOON));
    assertFalse(Pods.isAvailable(pod, 11, NOON));
    assertEquals(Optional.of(Duration.ofSeconds(5)), Pods.untilAvailable(pod, 15, NOON));
    assertEquals(Optional.empty(), Pods.untilAvailable(pod, 10, NOON));
  }

  @Test
  void a_pod_that_is_not_ready_is_never_available() {
    var pod = pod("""
        status: {conditions: [{type: Ready, status: "False", lastTransitionTime: "2026-11-21T10:00:00Z"}]}
        """);
    assertFalse(Pods.isAvailable(pod, 0, NOON));
    assertEquals(Optional.empty(), Pods.untilAvailable(pod, 15, NOON));
  }

  @Test
  void a_condition_keeps_the_time_of_its_transition_while_its_status_stays() {
    var status = PodStatus.empty();
    Conditions.put(status, new Condition("Ready", "True", "A", ""), NOON);
    Conditions.put(status, new Condition("Other", "True", "", ""), NOON);
    Conditions.put(status, new Condition("Ready", "True", "B", "why"), NOON.plusSeconds(2));
    assertEquals("{\"conditions\":[{\"lastTransitionTime\":\"2026-11-21T12:00:00Z\",\"type\":\"Ready\","
        + "\"status\":\"True\",\"reason\":\"B\",\"message\":\"why\"},"
        + "{\"lastTransitionTime\":\"2026-11-21T12:00:00Z\",\"type\":\"Other\",\"status\":\"True\"}]}",
        status.toString());
    Conditions.put(status, new Condition("Ready", "False", "", ""), NOON.plusSeconds(3));
    assertEquals("2026-11-21T12:00:03Z", status.json().at("/conditions/0/lastTransitionTime").asText());
  }

  @Test
  void the_last_condition_takes_the_list_along() {
    var status = PodStatus.empty();
    Conditions.put(status, new Condition("Ready", "True", "", ""), NOON);
    Conditions.remove(status, "Ready");
    assertEquals("{}", status.toString());
  }

  @Test
  void names_from_content_use_kubernetes_letters() {
    assertEquals("66699476fc", HashName.encode("2225503297"));
  }

  @Test
  void a_pod_is_made_from_the_template_and_belongs_to_its_owner() {
    var owner = Yaml.object("""
        {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: web-1, namespace: shop, uid: u1}}""");
    var template = Yaml.node("""
        metadata: {labels: {app: web}, annotations: {a: b}, creationTimestamp: null}
        spec: {containers: [{name: c, image: i}]}
        """);
    assertEquals(Yaml.node("""
        kind: Pod
        apiVersion: v1
        metadata:
          generateName: web-1-
          namespace: shop
          labels: {app: web}
          annotations: {a: b}
          ownerReferences:
          - {apiVersion: apps/v1, kind: ReplicaSet, name: web-1, uid: u1, controller: true, blockOwnerDeletion: true}
        spec: {containers: [{name: c, image: i}]}
        """), Templates.pod(PodTemplateSpec.of(template), ReplicaSet.of(owner)).json());
  }

  private static Pod pod(String yaml) {
    return Pod.of(Yaml.node(yaml));
  }
}
