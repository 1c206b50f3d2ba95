package dev.keelson.orchestrator.bootstrap;

import java.time.Duration;
import java.util.Set;

/** The running API servers, each of which renews an entry in the store. */
public interface ServerRegistry {
  /** Registers this server's address. The entry expires unless it is renewed within {@code ttl}. */
  void announce(String address, Duration ttl);

  /** Removes this server's entry at shutdown. */
  void withdraw(String address);

  /** Reads the addresses of all running servers from the store. */
  Set<String> liveAddresses();
}
