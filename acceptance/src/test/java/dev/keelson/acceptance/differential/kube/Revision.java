package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import java.util.ArrayList;
import java.util.List;

/** Marks a change of a CustomResourceDefinition, so that a client can tell when each part of a server follows it. */
final class Revision {
  static final String DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/";

  private static final String PREFIX = "revision-";

  /** A path whose answer shows the mark, with the media type to accept. */
  record Witness(String path, String accept) {}

  private Revision() {}

  static void mark(JsonNode definition, int revision) {
    var group = definition.at("/spec/group").asText().replace('.', '-');
    definition.<ArrayNode>withArray("/spec/names/categories").add(PREFIX + revision + "-" + group);
    for (var version : definition.at("/spec/versions")) {
      version.withObject("/schema/openAPIV3Schema").put("description", mark(definition));
      version.<ArrayNode>withArray("/additionalPrinterColumns").addObject()
          .put("name", mark(definition)).put("type", "string").put("jsonPath", ".kind");
    }
  }

  /** Empty unless the body of a request is a marked definition. */
  static String mark(JsonNode definition) {
    var category = definition.at("/spec/names/categories/0").asText();
    return category.startsWith(PREFIX) ? category : "";
  }

  static List<Witness> witnesses(JsonNode definition) {
    var witnesses = new ArrayList<>(List.of(new Witness("/apis", Request.DISCOVERY)));
    for (var version : definition.at("/spec/versions")) {
      var root = "/apis/" + definition.at("/spec/group").asText() + "/" + version.path("name").asText();
      witnesses.add(new Witness(root, Request.JSON));
      witnesses.add(new Witness(root + "/" + definition.at("/spec/names/plural").asText(), Request.TABLE));
      witnesses.add(new Witness("/openapi/v3" + root, Request.JSON));
    }
    return witnesses;
  }
}
