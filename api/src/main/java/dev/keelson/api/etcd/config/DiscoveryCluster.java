package dev.keelson.api.etcd.config;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of v3 discovery, in which the members of a new cluster register in another cluster's keys.
 *
 * @param token identifies the new cluster in the discovery service, and is also its cluster token
 * @param user empty if no login is needed
 */
public record DiscoveryCluster(
    String token, RemoteSettings remote, Duration dialTimeout, Duration requestTimeout, String user, String password) {

  static Optional<DiscoveryCluster> read(FlagValues values) throws ConfigException {
    String token = values.text("discovery-token");
    if (token.isEmpty() != values.list("discovery-endpoints").isEmpty()) {
      throw new ConfigException("both --discovery-token and --discovery-endpoints must be set");
    }
    if (token.isEmpty()) {
      return Optional.empty();
    }
    String user = values.text("discovery-user");
    String password = values.text("discovery-password");
    if (!user.isEmpty() && password.isEmpty()) {
      int colon = user.indexOf(':');
      if (colon < 0) {
        throw values.invalidValue("discovery-user", "expected USER:PASSWORD, or set --discovery-password");
      }
      password = user.substring(colon + 1);
      user = user.substring(0, colon);
    }
    return Optional.of(new DiscoveryCluster(token, remote(values), positive(values, "discovery-dial-timeout"),
        positive(values, "discovery-request-timeout"), user, password));
  }

  private static RemoteSettings remote(FlagValues values) throws ConfigException {
    var own = TlsSettings.pair(values, "discovery-cert", "discovery-key");
    var security = new RemoteSettings.Security(values.text("discovery-cacert"), own.certificate(), own.key(),
        values.bool("discovery-insecure-skip-tls-verify"), "");
    boolean secure = security.isGiven() || !values.bool("discovery-insecure-transport");
    return new RemoteSettings(
        RemoteSettings.endpoints("discovery-endpoints", values.list("discovery-endpoints"), secure), security,
        values.duration("discovery-keepalive-time"), positive(values, "discovery-keepalive-timeout"), false);
  }

  private static Duration positive(FlagValues values, String flag) throws ConfigException {
    Duration duration = values.duration(flag);
    if (!duration.isPositive()) {
      throw values.invalidValue(flag, "expected a duration above zero");
    }
    return duration;
  }

  @Override
  public String toString() {
    return token + " at " + remote.endpoints();
  }
}
