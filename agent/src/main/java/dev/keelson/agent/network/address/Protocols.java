package dev.keelson.agent.network.address;

import java.util.Locale;

/** Reads the {@code protocol} of a port of any kind. A port without one uses TCP. */
public final class Protocols {
  private Protocols() {}

  public static String orDefault(String protocol) {
    return protocol.isEmpty() ? "TCP" : protocol;
  }

  /** Returns the form that firewall rules and SRV records use. */
  public static String lowerCase(String protocol) {
    return orDefault(protocol).toLowerCase(Locale.ROOT);
  }
}
