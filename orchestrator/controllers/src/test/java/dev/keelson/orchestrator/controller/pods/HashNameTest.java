package dev.keelson.orchestrator.controller.pods;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Names as in a Kubernetes cluster of version 1.32. */
final class HashNameTest {
  /** A hash and its template, each; the hashes were made by Kubernetes' own code. */
  static Stream<String> templates() throws IOException {
    try (var in = HashNameTest.class.getResourceAsStream("pod-template-hashes.txt")) {
      return new String(requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8).lines().toList().stream();
    }
  }

  @ParameterizedTest
  @MethodSource("templates")
  void a_template_has_the_hash_that_kubernetes_gives_it(String line) {
    var words = line.split(" ", 2);
    assertEquals(words[0], HashName.ofTemplate(template(words[1]), OptionalInt.empty()));
  }

  @Test
  void what_kubernetes_does_not_know_yet_counts_when_it_is_there() {
    var old = template("{spec: {containers: [{name: c}]}}");
    var young = template("{spec: {hostnameOverride: x, containers: [{name: c}]}}");
    assertNotEquals(HashName.ofTemplate(old, OptionalInt.empty()), HashName.ofTemplate(young, OptionalInt.empty()));
  }

  @Test
  void a_collision_gives_another_hash() {
    var template = template("{spec: {containers: [{name: c}]}}");
    assertNotEquals(
        HashName.ofTemplate(template, OptionalInt.empty()), HashName.ofTemplate(template, OptionalInt.of(1)));
  }

  /** The hash of what Go writes for it. */
  @Test
  void a_patch_counts_as_go_writes_it() {
    assertEquals("5d4b676dcd", HashName.ofPatch(Yaml.node("{a: \"\\u2028<\"}"), 0));
  }

  @Test
  void templates_that_differ_only_in_a_newer_field_have_different_hashes() {
    var specs = List.of("{}", "{hostUsers: false}", "{resources: {limits: {cpu: '1'}}}", "{hostnameOverride: a}",
        "{hostnameOverride: b}", "{containers: [{restartPolicyRules: [{exitCodes: {values: [1]}}]}]}",
        "{containers: [{restartPolicyRules: [{exitCodes: {values: [2]}}]}]}",
        "{containers: [{env: [{valueFrom: {fileKeyRef: {key: a}}}]}]}",
        "{containers: [{env: [{valueFrom: {fileKeyRef: {key: b}}}]}]}", "{resourceClaims: [{resourceClaimName: a}]}",
        "{resourceClaims: [{resourceClaimName: b}]}", "{resources: {limits: {cpu: '2'}}}");
    assertEquals(specs.size(), specs.stream()
        .map(spec -> HashName.ofTemplate(template("{spec: " + spec + "}"), OptionalInt.empty())).distinct().count());
  }

  private static PodTemplateSpec template(String yaml) {
    return PodTemplateSpec.of(Yaml.node(yaml));
  }
}
