package dev.keelson.api.etcd.auth;

import java.net.InetAddress;
import java.util.List;
import java.util.function.Predicate;

/**
 * The keys of a program that runs a member in its own process and has its own permissions for them. Clients on other
 * machines that connect without TLS can neither use these keys nor administer the member.
 *
 * @param prefixes of the reserved keys; without any, no client is restricted
 * @param isThisMachine called on event loops, for each call
 */
public record Reservation(List<String> prefixes, Predicate<InetAddress> isThisMachine) {
  public static final Reservation NONE = of(List.of());

  public Reservation {
    prefixes = List.copyOf(prefixes);
  }

  public static Reservation of(List<String> prefixes) {
    return new Reservation(prefixes, new OwnAddresses());
  }
}
