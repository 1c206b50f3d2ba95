package dev.keelson.orchestrator.types;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.rbac.v1.Role;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ApiObjectTest {
  @Test
  void a_new_object_has_its_version_and_kind() {
    assertEquals(Yaml.object("{apiVersion: v1, kind: Pod}"), Pod.create().json());
    assertEquals(Yaml.object("{apiVersion: rbac.authorization.k8s.io/v1, kind: Role}"), Role.create().json());
  }

  @Test
  void a_type_is_printed_as_its_resource() {
    assertEquals("pods", Pod.TYPE.toString());
    assertEquals("deployments.apps", Deployment.TYPE.toString());
  }

  @Test
  void an_object_of_any_kind_has_metadata() {
    var object = ApiObject.of(Yaml.object("""
        kind: Widget
        metadata: {name: a, namespace: b, uid: c, labels: {k: d}, annotations: {k: e}, deletionTimestamp: null}
        """));
    assertEquals(List.of("Widget", "a", "b", "c", "d", "e", ""), List.of(object.kind(), object.name(),
        object.namespace(), object.uid(), object.label("k"), object.annotation("k"), object.label("other")));
    assertFalse(object.isDeleting());
    object.editMetadata().setDeletionTimestamp(Instant.EPOCH);
    assertTrue(object.isDeleting());
  }
}
