package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The {@code matchLabelKeys} and {@code mismatchLabelKeys} of new pods. */
final class LabelKeysLiveTest {
  private static LiveApi api;
  private static ApiClient admin;

  @BeforeAll
  static void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    admin = api.admin();
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static JsonNode spec(String fields) {
    return admin.create(ResourceTypes.PODS, "default", Yaml.object("{metadata: {generateName: p, labels: {a: x, b: z}},"
        + " spec: {containers: [{name: c, image: i}], " + fields + "}}")).path("spec");
  }

  private static String required(String term) {
    return "affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: z, "
        + term + "}]}}";
  }

  private static String spread(String term) {
    return "topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule, " + term + "}]";
  }

  @Test
  void they_are_merged_into_affinity_terms_and_spread_constraints() {
    var term = "labelSelector: {}, matchLabelKeys: [a, absent], mismatchLabelKeys: [b]";
    var merged = Yaml.node("[{key: a, operator: In, values: [x]}, {key: b, operator: NotIn, values: [z]}]");
    var preferred = "affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1,"
        + " podAffinityTerm: {topologyKey: z, " + term + "}}]}}";

    assertEquals(merged, spec(required(term)).findPath("matchExpressions"));
    assertEquals(merged, spec(preferred).findPath("matchExpressions"));
    assertEquals(Yaml.node("[{key: a, operator: In, values: [x]}]"),
        spec(spread("labelSelector: {}, matchLabelKeys: [a]")).findPath("matchExpressions"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      matchLabelKeys: [a]                                       | must not be specified when labelSelector is not set
      matchLabelKeys: [a b], labelSelector: {}                  | name part must consist of
      matchLabelKeys: [a], labelSelector: {matchLabels: {a: x}} | exists in both matchLabelKeys and labelSelector
      """)
  void invalid_keys_are_refused(String term, String message) {
    for (var fields : List.of(required(term), spread(term))) {
      var text = assertThrows(Refusal.class, () -> spec(fields)).text();
      assertTrue(text.contains(message), text);
    }
  }

  @Test
  void a_key_cannot_both_match_and_mismatch() {
    var text = assertThrows(Refusal.class,
        () -> spec(required("labelSelector: {}, matchLabelKeys: [c], mismatchLabelKeys: [c]"))).text();
    assertTrue(text.endsWith("exists in both matchLabelKeys and mismatchLabelKeys"), text);
  }
}
