package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** CustomResourceDefinitions that earlier versions of Keelson accepted. */
final class DefinitionRulesTest {
  private static final RuleErrors RULES = RuleErrors.cluster("apiextensions.k8s.io", "CustomResourceDefinition");
  private static final String VALID = """
      {metadata: {name: things.example.com}, status: {storedVersions: [v1], conditions: [{type: Established,
       status: 'True'}]}, spec: {group: example.com, scope: Cluster, names: {plural: things, kind: Thing},
       versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}""";

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      example.com | example.k8s.io | metadata.annotations[api-approved.kubernetes.io]: Required
      kind: Thing | kind: Thing, categories: [A] | spec.names.categories[0]: Invalid
      served: true | deprecationWarning: old | spec.versions[0].deprecationWarning: Invalid
      scope: | preserveUnknownFields: true, scope: | spec.preserveUnknownFields: Invalid
      [v1] | [v0, v1] | status.storedVersions[0]: Invalid
      """)
  void a_mistake_is_refused_unless_it_is_stored(String right, String wrong, String error) {
    var stored = VALID.replace(right, wrong);
    assertTrue(RULES.created(stored).startsWith(error), RULES.created(stored));
    assertEquals("", RULES.updated(stored, stored.replace("plural:", "shortNames: [t], plural:")));
  }

  @Test
  void a_placeholder_does_not_replace_a_ca_bundle() {
    var webhook = VALID.replace("scope:", "conversion: {strategy: Webhook, webhook: {conversionReviewVersions: [v1],"
        + " clientConfig: {url: 'https://127.0.0.1:1', caBundle: %s}}}, scope:");
    var placeholder = webhook.formatted("Cg==");
    var pem = webhook.formatted("LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCg==");
    assertEquals("", RULES.created(placeholder) + RULES.updated(placeholder, pem));
    assertTrue(RULES.updated(pem, placeholder).contains("unable to load root certificates"));
  }
}
