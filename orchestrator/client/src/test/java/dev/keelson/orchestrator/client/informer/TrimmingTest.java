package dev.keelson.orchestrator.client.informer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What controllers keep of an object. */
final class TrimmingTest {
  private static void check(ResourceType type, String object, String kept) {
    var trimmed = Yaml.object(object);
    new Trimming(type).accept(trimmed);
    var expected = Yaml.object(kept);
    expected.put("apiVersion", type.apiVersion()).put("kind", type.kind());
    trimmed.put("apiVersion", type.apiVersion()).put("kind", type.kind());
    assertEquals(expected, trimmed);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "{metadata: {name: a, uid: u, annotations: {b: c}}, data: {d: e}} | {metadata: {name: a, uid: u}}",
      "{metadata: {name: kube-root-ca.crt}, data: {d: e}} | {metadata: {name: kube-root-ca.crt}, data: {d: e}}",
      "{metadata: {name: cluster-info}, data: {d: e}} | {metadata: {name: cluster-info}, data: {d: e}}"
  })
  void config_maps_of_others_are_only_names(String object, String kept) {
    check(ResourceTypes.CONFIG_MAPS, object, kept);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "{metadata: {name: a}, type: Opaque, data: {d: e}} | {metadata: {name: a}}",
      "{metadata: {name: a}, type: bootstrap.kubernetes.io/token} | {metadata: {name: a}, type:"
          + " bootstrap.kubernetes.io/token}",
      "{metadata: {name: a}, type: kubernetes.io/service-account-token, data: {d: e}} | {metadata: {name: a}, type:"
          + " kubernetes.io/service-account-token, data: {d: e}}"
  })
  void secrets_are_read_if_they_hold_tokens(String object, String kept) {
    check(ResourceTypes.SECRETS, object, kept);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "things | {metadata: {name: a, ownerReferences: [{uid: u}]}, spec: {b: c}} | {metadata: {name: a,"
          + " ownerReferences: [{uid: u}]}}",
      "customresourcedefinitions | {metadata: {name: a}, spec: {versions: [{name: v1, schema: {d: e}}]}} | {metadata:"
          + " {name: a}, spec: {versions: [{name: v1}]}}"
  })
  void of_kinds_that_nobody_here_works_with_there_is_who_owns_whom(String plural, String object, String kept) {
    check(new ResourceType("apiextensions.k8s.io", "v1", plural, "Kind"), object, kept);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = "{metadata: {name: a, annotations: {b: c}}, spec: {d: e}}")
  void pods_are_whole(String pod) {
    check(ResourceTypes.PODS, pod, pod);
  }
}
