package dev.keelson.orchestrator.call;

import dev.keelson.orchestrator.flow.Flow;
import dev.keelson.serving.http.Header;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The headers of every response. */
record ResponseHeaders(String auditId, Flow flow) {
  /** Returns a mutable list. Each warning gets its own header, as Go clients expect. */
  List<Header> of(Collection<String> warnings) {
    var headers = new ArrayList<>(List.of(
        new Header("audit-id", auditId),
        new Header("cache-control", "no-cache, private"),
        new Header("x-kubernetes-pf-flowschema-uid", flow.schemaUid()),
        new Header("x-kubernetes-pf-prioritylevel-uid", flow.levelUid())));
    warnings.stream().limit(Limits.WARNINGS_MAX)
        .forEach(text -> headers.add(new Header("warning", warning(text))));
    return headers;
  }

  /** RFC 7234, 5.5; 299 is "miscellaneous persistent warning". */
  private static String warning(String text) {
    var line = text.length() > Limits.WARNING_CHARACTERS_MAX ? text.substring(0, Limits.WARNING_CHARACTERS_MAX) : text;
    var escaped = line.replace("\\", "\\\\").replace("\"", "\\\"").replaceAll("\\p{Cntrl}", " ");
    return "299 - \"" + escaped + '"';
  }
}
