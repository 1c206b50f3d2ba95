package dev.keelson.orchestrator.audit.sink;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.GoQuote;
import java.util.stream.Collectors;

/** The line of {@code --audit-log-format=legacy}. */
final class LegacyFormat {
  private LegacyFormat() {}

  static String line(JsonNode event) {
    var user = event.path("user");
    var as = event.path("impersonatedUser");
    return event.path("requestReceivedTimestamp").asText() + " AUDIT:"
        + field("id", event.path("auditID").asText())
        + field("stage", event.path("stage").asText())
        + field("ip", event.path("sourceIPs").path(0).asText("<unknown>"))
        + field("method", event.path("verb").asText())
        + field("user", user.path("username").asText("<none>"))
        + field("groups", groups(user, "<none>"))
        + field("as", as.path("username").asText("<self>"))
        + field("asgroups", groups(as, "<lookup>"))
        + field("user-agent", event.path("userAgent").asText())
        + field("namespace", event.path("objectRef").path("namespace").asText("<none>"))
        + field("uri", event.path("requestURI").asText())
        + field("response", event.path("responseStatus").path("code").asText("<deferred>"));
  }

  private static String groups(JsonNode user, String otherwise) {
    return user.path("groups").isEmpty() ? otherwise
        : user.path("groups").valueStream().map(name -> GoQuote.quote(name.asText())).collect(Collectors.joining(","));
  }

  private static String field(String name, String value) {
    return " " + name + "=" + GoQuote.quote(value);
  }
}
