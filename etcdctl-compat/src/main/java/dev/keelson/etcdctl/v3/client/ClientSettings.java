package dev.keelson.etcdctl.v3.client;

import dev.keelson.etcdctl.grpc.MessageLimits;
import java.time.Duration;
import java.util.List;

/** The connection settings from flags. */
public record ClientSettings(
    List<String> endpoints,
    Duration dialTimeout,
    Duration keepAliveTime,
    Duration keepAliveTimeout,
    MessageLimits limits,
    Security security,
    Login login) {
  /** The credentials. An empty name means no login. */
  public record Login(String name, String password) {
    public static final Login ANONYMOUS = new Login("", "");

    public boolean hasUser() {
      return !name.isEmpty();
    }
  }

  public ClientSettings {
    endpoints = List.copyOf(endpoints);
  }

  public ClientSettings withEndpoints(List<String> others) {
    return new ClientSettings(others, dialTimeout, keepAliveTime, keepAliveTimeout, limits, security, login);
  }
}
