package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Resolves {@code fieldRef}s to fields of the pod. */
public final class PodFields {
  private static final Pattern SUBSCRIPT = Pattern.compile("(metadata\\.(?:labels|annotations))\\['(.*)'\\]");

  private PodFields() {}

  /** The value of a field, as its path names it; a label or annotation that is not there is empty. */
  public static String value(ObjectNode pod, String path, Addresses addresses) throws ConfigFailure {
    var subscript = SUBSCRIPT.matcher(path);
    if (subscript.matches()) {
      return pod.path("metadata").path(subscript.group(1).substring("metadata.".length())).path(subscript.group(2))
          .asText("");
    }
    return switch (path) {
      case "metadata.name", "metadata.namespace", "metadata.uid" ->
          pod.path("metadata").path(path.substring("metadata.".length())).asText("");
      case "metadata.labels", "metadata.annotations" ->
          lines(pod.path("metadata").path(path.substring("metadata.".length())));
      case "spec.nodeName", "spec.serviceAccountName" ->
          pod.path("spec").path(path.substring("spec.".length())).asText("");
      case "spec.host" -> pod.path("spec").path("nodeName").asText("");
      case "status.hostIP" -> addresses.host().stream().findFirst().orElse("");
      case "status.hostIPs" -> String.join(",", addresses.host());
      case "status.podIP" -> addresses.pod().stream().findFirst().orElse("");
      case "status.podIPs" -> String.join(",", addresses.pod());
      default -> throw new ConfigFailure("unsupported fieldPath: " + path);
    };
  }

  /** {@code key="value"}, one a line, in the order of the keys. */
  private static String lines(JsonNode map) {
    var sorted = new TreeMap<String, String>();
    map.properties().forEach(each -> sorted.put(each.getKey(), each.getValue().asText()));
    return sorted.entrySet().stream().map(each -> each.getKey() + "=" + quoted(each.getValue()))
        .collect(Collectors.joining("\n"));
  }

  /** As Go's %q writes it: what programs that read these files undo. */
  private static String quoted(String text) {
    var quoted = new StringBuilder(text.length() + 2).append('"');
    text.codePoints().forEach(point -> append(quoted, point));
    return quoted.append('"').toString();
  }

  private static void append(StringBuilder quoted, int point) {
    switch (point) {
      case '"' -> quoted.append("\\\"");
      case '\\' -> quoted.append("\\\\");
      case '\n' -> quoted.append("\\n");
      case '\r' -> quoted.append("\\r");
      case '\t' -> quoted.append("\\t");
      default -> {
        if (point < ' ' || point == 0x7f) {
          quoted.append(String.format("\\x%02x", point));
        } else {
          quoted.appendCodePoint(point);
        }
      }
    }
  }
}
