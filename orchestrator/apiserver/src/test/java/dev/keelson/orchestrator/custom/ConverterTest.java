package dev.keelson.orchestrator.custom;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceConversion;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionVersion;
import dev.keelson.orchestrator.webhook.WebhookCaller;
import dev.keelson.orchestrator.webhook.WebhookCaller.CallFailed;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConverterTest {
  private static final JsonNode NAMES_ONLY = Yaml.node("{strategy: None}");
  private static final JsonNode WEBHOOK = Yaml.node("{strategy: Webhook, webhook: {clientConfig: {url: u}}}");

  /** Doubles the size, and claims another generation for the object. */
  private static final WebhookCaller DOUBLING = (_, review, _) -> {
    var request = review.path("request");
    var answer = Yaml.object("{response: {result: {status: Success}}}");
    var converted = answer.withObjectProperty("response").putArray("convertedObjects");
    for (var object : request.path("objects")) {
      var other = object.<ObjectNode>deepCopy().put("apiVersion", request.path("desiredAPIVersion").asText());
      other.put("size", 2 * object.path("size").asInt());
      other.withObjectProperty("metadata").put("generation", 7).withObjectProperty("labels").put("new", "yes");
      converted.add(other);
    }
    return answer;
  };

  private static ObjectNode object(String version, int size) {
    return Yaml.object("{apiVersion: g/" + version + ", kind: K, metadata: {name: a, uid: u}, size: " + size + "}");
  }

  private static List<ObjectNode> convert(JsonNode conversion, WebhookCaller caller, ObjectNode... objects) {
    var custom = new CrdVersion(CustomResourceDefinitionVersion.of(Yaml.node("{name: v1}")),
        CustomResourceConversion.of(conversion), "KList", false, Map.of());
    return new Converter(caller, () -> "id").convert(custom, List.of(objects), "g/v2");
  }

  @Test
  void without_a_server_only_the_version_changes() {
    WebhookCaller nobody = (_, _, _) -> {
      throw new CallFailed("nobody is to be asked");
    };
    assertEquals(List.of(object("v2", 1)), convert(NAMES_ONLY, nobody, object("v1", 1)));
  }

  @Test
  void a_server_converts_what_is_in_another_version_and_leaves_identity_alone() {
    var converted = convert(WEBHOOK, DOUBLING, object("v2", 1), object("v1", 2), object("v2", 3));
    var doubled = object("v2", 4);
    doubled.withObjectProperty("metadata").withObjectProperty("labels").put("new", "yes");
    assertEquals(List.of(object("v2", 1), doubled, object("v2", 3)), converted);
  }

  @Test
  void what_cannot_be_converted_is_an_error_and_never_shown_as_it_is() {
    WebhookCaller silent = (_, _, _) -> {
      throw new CallFailed("connection refused");
    };
    assertEquals("Internal error occurred: conversion webhook for g/v1, Kind=K failed: connection refused",
        assertThrows(Refusal.class, () -> convert(WEBHOOK, silent, object("v1", 1))).text());
    WebhookCaller stubborn = (_, _, _) -> Yaml.node("{response: {result: {status: Failure, message: no way}}}");
    assertEquals("Internal error occurred: conversion webhook for g/v1, Kind=K failed: no way",
        assertThrows(Refusal.class, () -> convert(WEBHOOK, stubborn, object("v1", 1))).text());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      /response/convertedObjects/0          | kind      | must have the same kind: K != x
      /response/convertedObjects/0/metadata | name      | must have the same name: a != x
      /response/convertedObjects/0/metadata | namespace | must have the same namespace:  != x
      /response/convertedObjects/0/metadata | uid       | must have the same UID: u != x
      /response                             | uid       | expected response.uid="id", got "x"
      /response                             | convertedObjects | returned 0 objects, expected 1
      """)
  void a_response_for_another_object_or_request_is_refused(String parent, String field, String error) {
    WebhookCaller confused = (client, review, limit) -> {
      var answer = DOUBLING.call(client, review, limit);
      answer.withObject(parent).put(field, "x");
      return answer;
    };
    var text = assertThrows(Refusal.class, () -> convert(WEBHOOK, confused, object("v1", 1))).text();
    assertTrue(text.endsWith(error), text);
  }

  @Test
  void a_server_is_asked_in_the_first_version_that_both_know() {
    var asked = new ArrayList<String>();
    var old = Yaml.node("{strategy: Webhook, webhook: {conversionReviewVersions: [v9, v1beta1, v1]}}");
    convert(old, (client, review, limit) -> {
      asked.add(review.path("apiVersion").asText());
      return DOUBLING.call(client, review, limit);
    }, object("v1", 1));
    assertEquals(List.of("apiextensions.k8s.io/v1beta1"), asked);
  }
}
