package dev.keelson.orchestrator.server.metrics;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.request.RequestInfo.Target;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The labels of a request metric.
 *
 * @param verb kube-apiserver's label: the HTTP method, or a more specific verb such as LIST or APPLY
 * @param scope resource, namespace or cluster; empty for paths that are not resources
 */
record Series(String verb, String group, String version, String resource, String subresource, String scope) {
  /** The labels of the verbs that are not simply written in upper case. */
  private static final Map<String, String> VERBS = Map.of("create", "POST", "update", "PUT");

  /** The series of a request; {@code isApply} distinguishes server-side apply from other patches. */
  static Series of(RequestInfo info, boolean isApply) {
    var verb = isApply ? "APPLY" : VERBS.getOrDefault(info.verb(), info.verb().toUpperCase(Locale.ROOT));
    return info.target()
        .map(target -> new Series(verb, target.version().group(), target.version().version(), target.resource(),
            target.subresource(), scope(info.verb(), target)))
        .orElseGet(() -> new Series(verb, "", "", "", "", ""));
  }

  private static String scope(String verb, Target target) {
    if (!target.name().isEmpty() || verb.equals("create")) {
      return "resource";
    }
    return target.namespace().isEmpty() ? "cluster" : "namespace";
  }

  /** Returns the labels, including the status code if there is one. */
  Map<String, String> labels(Optional<Integer> code) {
    var labels = new TreeMap<>(Map.of("verb", verb, "group", group, "version", version, "resource", resource,
        "subresource", subresource, "scope", scope, "component", "apiserver"));
    code.ifPresent(status -> labels.put("code", String.valueOf(status)));
    return labels;
  }
}
