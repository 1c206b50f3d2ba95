package dev.keelson.orchestrator.custom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EstablishmentTest {
  private static final String NOW = "2026-01-01T00:00:00Z";

  private static CustomResourceDefinition definition(String plural, String group) {
    return CustomResourceDefinition.of(Yaml.node("""
        metadata: {name: %1$s.%2$s}
        spec: {group: %2$s, names: {plural: %1$s, singular: one-%1$s, kind: K%1$s, listKind: L%1$s, shortNames: [a, b]}}
        """.formatted(plural, group)));
  }

  private static String condition(CustomResourceDefinition definition, String type) {
    return definition.status().conditions().find(type)
        .map(found -> found.status() + " " + found.reason() + ": " + found.message()).orElse("");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      a.k8s.io    | https://example.com/1 | True ApprovedAnnotation: approved in https://example.com/1
      a.k8s.io    | unapproved, a test    | False UnapprovedAnnotation: not approved: "unapproved, a test"
      example.com | https://example.com/1 | ``
      """)
  void only_a_reserved_group_has_the_condition_of_its_approval(String group, String annotation, String expected) {
    var definition = definition("things", group);
    definition.editMetadata().editAnnotations().put("api-approved.kubernetes.io", annotation);
    assertEquals(expected,
        condition(Establishment.of(definition, List.of(), NOW), "KubernetesAPIApprovalPolicyConformant"));
  }

  @Test
  void a_placeholder_for_the_ca_bundle_delays_the_establishment_but_never_ends_it() {
    var waiting = Establishment.of(withBundle(definition("things", "example.com"), "\n"), List.of(), NOW);
    assertEquals("False InvalidCABundle: The conversion webhook CABundle is invalid",
        condition(waiting, "Established"));
    var established = Establishment.of(withBundle(waiting, "-----BEGIN CERTIFICATE-----"), List.of(), NOW);
    assertTrue(CrdResources.isEstablished(established));
    assertTrue(CrdResources.isEstablished(Establishment.of(withBundle(established, "\n"), List.of(), NOW)));
  }

  private static CustomResourceDefinition withBundle(CustomResourceDefinition definition, String bundle) {
    definition.tree().withObject("/spec/conversion/webhook/clientConfig")
        .put("caBundle", Base64.getEncoder().encodeToString(bundle.getBytes(StandardCharsets.UTF_8)));
    return definition;
  }

  @Test
  void a_conflict_lists_all_short_names() {
    var first = Establishment.of(definition("things", "example.com"), List.of(), NOW);
    assertEquals("False ShortNamesConflict: [\"a\" is already in use, \"b\" is already in use]",
        condition(Establishment.of(definition("items", "example.com"), List.of(first), NOW), "NamesAccepted"));
  }
}
