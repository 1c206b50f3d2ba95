package dev.keelson.orchestrator.controller.pods;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.controller.pods.GoStructs.Field;
import java.util.TreeMap;

/**
 * Prints a pod template as Go does: every field of Kubernetes 1.32 with its type, set or not. Newer fields are only
 * included when they are set, so that the hashes of other templates do not change. Each call uses its own instance.
 */
final class TemplateDump {
  private static final String NIL = "<nil>";

  private final GoStructs structs = GoStructs.POD_TEMPLATE;
  private final StringBuilder text = new StringBuilder();

  private TemplateDump() {}

  static String of(JsonNode template) {
    var dump = new TemplateDump();
    dump.value(template, "PodTemplateSpec", true);
    return dump.text.toString();
  }

  /** Prints a value, with its type if {@code named}. Go omits the type of elements and pointer targets. */
  private void value(JsonNode node, String type, boolean named) {
    if (named) {
      text.append('(').append(GoStructs.goTypeName(type)).append(')');
    }
    if (type.startsWith("*")) {
      if (isAbsent(node)) {
        text.append(NIL);
      } else {
        value(node, type.substring(1), false);
      }
    } else if (type.startsWith("[]")) {
      list(node, type.substring(2));
    } else if (type.startsWith("map[")) {
      map(node, type.substring(type.indexOf(']') + 1));
    } else if (structs.has(type)) {
      struct(node, type);
      unknown(node, type);
    } else {
      scalar(node, type);
    }
  }

  private static boolean isAbsent(JsonNode node) {
    return node.isMissingNode() || node.isNull();
  }

  /** Prints a list. An empty list or map is nil, as it is after a protobuf round trip. */
  private void list(JsonNode node, String type) {
    if (node.isEmpty()) {
      text.append(NIL);
      return;
    }
    text.append('[');
    var separator = "";
    for (var item : node) {
      text.append(separator);
      value(item, type, false);
      separator = " ";
    }
    text.append(']');
  }

  private void map(JsonNode node, String type) {
    if (node.isEmpty()) {
      text.append(NIL);
      return;
    }
    text.append("map[");
    var separator = "";
    var sorted = new TreeMap<String, JsonNode>();
    node.properties().forEach(entry -> sorted.put(entry.getKey(), entry.getValue()));
    for (var entry : sorted.entrySet()) {
      text.append(separator).append(entry.getKey()).append(':');
      value(entry.getValue(), type, false);
      separator = " ";
    }
    text.append(']');
  }

  private void struct(JsonNode node, String type) {
    text.append('{');
    var separator = "";
    for (Field field : structs.fields(type)) {
      text.append(separator).append(field.name()).append(':');
      if (field.isEmbedded()) {
        text.append('(').append(GoStructs.goTypeName(field.type())).append(')');
        struct(node, field.type());
      } else {
        value(node.path(field.json()), field.type(), true);
      }
      separator = " ";
    }
    text.append('}');
  }

  private void unknown(JsonNode node, String type) {
    for (var name : structs.unknownFields(type, node)) {
      text.append(' ').append(name).append(':').append(node.path(name));
    }
  }

  private void scalar(JsonNode node, String type) {
    switch (type) {
      case "bool" -> text.append(node.asBoolean(false));
      case "int32", "int64" -> text.append(node.asLong(0));
      case "Time", "metav1.Time" ->
          text.append("{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}");
      case "intstr.IntOrString" -> text.append("{Type:(intstr.Type)").append(node.isTextual() ? 1 : 0)
          .append(" IntVal:(int32)").append(node.isTextual() ? 0 : node.asInt(0))
          .append(" StrVal:(string)").append(node.isTextual() ? node.asText() : "").append('}');
      case "ResourceList" -> map(node, "resource.Quantity");
      case "resource.Quantity" -> text.append(GoQuantity.print(node.asText("")));
      default -> text.append(node.asText(""));
    }
  }
}
