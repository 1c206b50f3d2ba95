package dev.keelson.orchestrator.admission.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.stream.Stream;

/** Adds tolerations to a pod and drops those that another includes, whose shorter time could still evict the pod. */
final class TolerationMerge {
  private TolerationMerge() {}

  static void into(ObjectNode spec, JsonNode added) {
    var kept = new ArrayList<JsonNode>();
    for (var next : Stream.concat(spec.path("tolerations").valueStream(), added.valueStream()).toList()) {
      if (kept.stream().noneMatch(each -> each.equals(next) || includes(each, next))) {
        kept.removeIf(each -> includes(next, each));
        kept.add(next.deepCopy());
      }
    }
    if (!kept.isEmpty()) {
      spec.putArray("tolerations").addAll(kept);
    }
  }

  private static boolean includes(JsonNode wide, JsonNode narrow) {
    boolean taints = switch (wide.path("operator").asText("")) {
      case "Exists" -> isAnyOrSame(wide, narrow, "key");
      // As in Kubernetes, a toleration that omits its operator is kept here.
      case "Equal", "" -> narrow.path("operator").asText("").equals("Equal")
          && wide.path("key").equals(narrow.path("key")) && wide.path("value").equals(narrow.path("value"));
      default -> false;
    };
    return taints && isAnyOrSame(wide, narrow, "effect") && seconds(wide) >= seconds(narrow);
  }

  private static boolean isAnyOrSame(JsonNode wide, JsonNode narrow, String field) {
    return wide.path(field).asText("").isEmpty() || wide.path(field).equals(narrow.path(field));
  }

  private static long seconds(JsonNode toleration) {
    return toleration.path("tolerationSeconds").asLong(Long.MAX_VALUE);
  }
}
