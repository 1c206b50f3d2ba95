package dev.keelson.discovery;

import java.security.Security;

/** Java's cache of host names, which keeps an address for 30 seconds and a failed lookup for 10. */
public final class NameCache {
  private NameCache() {}

  /**
   * Makes every connection resolve its name again, as Go does, because a pod returns under its name with a new address.
   * Must be called before the process resolves its first name.
   */
  public static void disable() {
    Security.setProperty("networkaddress.cache.ttl", "0");
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
  }
}
