package dev.keelson.orchestrator.audit.sink;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.types.audit.v1.Event;
import dev.keelson.orchestrator.types.authentication.v1.UserInfo;
import java.util.stream.Collectors;

/** Formats an event for {@code --audit-log-format=legacy}. */
final class LegacyFormat {
  private LegacyFormat() {}

  static String line(Event event) {
    var user = event.user();
    var as = event.impersonatedUser();
    var status = event.responseStatus();
    return event.requestReceivedTimestampText() + " AUDIT:"
        + field("id", event.auditID())
        + field("stage", event.stage())
        + field("ip", event.sourceIPs().stream().findFirst().orElse("<unknown>"))
        + field("method", event.verb())
        + field("user", user.hasUsername() ? user.username() : "<none>")
        + field("groups", groups(user, "<none>"))
        + field("as", as.hasUsername() ? as.username() : "<self>")
        + field("asgroups", groups(as, "<lookup>"))
        + field("user-agent", event.userAgent())
        + field("namespace", event.objectRef().hasNamespace() ? event.objectRef().namespace() : "<none>")
        + field("uri", event.requestURI())
        + field("response", status.hasCode() ? Integer.toString(status.code()) : "<deferred>");
  }

  private static String groups(UserInfo user, String otherwise) {
    return user.groups().isEmpty() ? otherwise
        : user.groups().stream().map(GoQuote::quote).collect(Collectors.joining(","));
  }

  private static String field(String name, String value) {
    return " " + name + "=" + GoQuote.quote(value);
  }
}
