package dev.keelson.orchestrator.client.join;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.value.RecordJson;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What only servers may have under the protection {@link Protection#NODE_NAMES}.
 *
 * @param servers the names that the Nodes of servers may have
 * @param hosts the names in the API's certificates, which may be wildcards
 * @param addresses the addresses in those certificates
 * @param serverToken the id of the server token; empty if there is none
 */
public record ReservedNames(List<String> servers, List<String> hosts, List<String> addresses, String serverToken) {
  /** GET returns them. It does not exist without the protection. */
  public static final String PATH = "/keelson/v1/reserved-names";

  /** Empty if the protection is off. An API server that lacks the route also gives no permission for it. */
  public static Optional<ReservedNames> read(ApiClient client) {
    try {
      return Optional.of(RecordJson.read(client.read(PATH), ReservedNames.class));
    } catch (Refusal refused) {
      if (refused.reason() != Reason.NOT_FOUND && refused.reason() != Reason.FORBIDDEN) {
        throw refused;
      }
      return Optional.empty();
    }
  }

  public boolean hasHost(String name) {
    var host = name.toLowerCase(Locale.ROOT);
    var wildcard = host.replaceFirst("^[^.]*", "*");
    return servers.contains(host)
        || hosts.stream().anyMatch(each -> each.equalsIgnoreCase(host) || each.equalsIgnoreCase(wildcard));
  }

  /** Whether this user has the server token, or an expiring one. */
  public boolean isServerToken(String user, Collection<String> groups) {
    return user.equals(Names.BOOTSTRAP_PREFIX + serverToken) || groups.contains(TokenGroups.derivedFrom(serverToken));
  }
}
