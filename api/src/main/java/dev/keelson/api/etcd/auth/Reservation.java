package dev.keelson.api.etcd.auth;

import dev.keelson.serving.owner.OwnerQueries;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The keys of a program that runs a member in its own process and has its own permissions for them. Of the clients that
 * connect without TLS, only administrators can use these keys and administer the member.
 *
 * @param prefixes the prefixes of the reserved keys; if empty, no client is restricted
 * @param clients recognizes administrators; called at most once for each connection, unless it fails
 * @param refusesForeignPages whether web pages of other origins and hosts are refused unless flags allow them
 * @param reservesSpace whether the second half of the quota is reserved too
 */
public record Reservation(
    List<String> prefixes, OwnerQueries.Check clients, boolean refusesForeignPages, BooleanSupplier reservesSpace) {
  public static final Reservation NONE = new Reservation(List.of(), _ -> true, false, () -> false);

  public Reservation {
    prefixes = List.copyOf(prefixes);
  }
}
