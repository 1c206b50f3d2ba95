package dev.keelson.agent.pod.environment;

import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Resolves {@code fieldRef}s to fields of the pod. */
public final class PodFields {
  private static final Pattern SUBSCRIPT = Pattern.compile("(metadata\\.(?:labels|annotations))\\['(.*)'\\]");

  private PodFields() {}

  /** Returns the value at a field path. A missing label or annotation is an empty string. */
  public static String value(Pod pod, String path, Addresses addresses) throws ConfigFailure {
    var subscript = SUBSCRIPT.matcher(path);
    if (subscript.matches()) {
      var key = subscript.group(2);
      return subscript.group(1).equals("metadata.labels") ? pod.label(key) : pod.annotation(key);
    }
    return switch (path) {
      case "metadata.name" -> pod.name();
      case "metadata.namespace" -> pod.namespace();
      case "metadata.uid" -> pod.uid();
      case "metadata.labels" -> lines(pod.metadata().labels());
      case "metadata.annotations" -> lines(pod.metadata().annotations());
      case "spec.nodeName", "spec.host" -> pod.spec().nodeName();
      case "spec.serviceAccountName" -> pod.spec().serviceAccountName();
      case "status.hostIP" -> addresses.host().stream().findFirst().orElse("");
      case "status.hostIPs" -> String.join(",", addresses.host());
      case "status.podIP" -> addresses.pod().stream().findFirst().orElse("");
      case "status.podIPs" -> String.join(",", addresses.pod());
      default -> throw new ConfigFailure("unsupported fieldPath: " + path);
    };
  }

  /** Formats one {@code key="value"} per line, sorted by key. */
  private static String lines(Map<String, String> map) {
    return new TreeMap<>(map).entrySet().stream().map(each -> each.getKey() + "=" + quoted(each.getValue()))
        .collect(Collectors.joining("\n"));
  }

  /** Quotes like Go's %q, which the programs that read these files expect. */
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
