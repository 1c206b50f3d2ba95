package dev.keelson.orchestrator.volume.data;

import static java.util.Objects.requireNonNullElse;

import dev.keelson.orchestrator.value.IpSyntax;

/**
 * One copy of a replicated volume, as an entry of {@link Replicas}.
 *
 * @param endpoint {@link Endpoint#NONE} until the node has created the copy
 * @param bytes the size of its disk image
 * @param caughtUp whether its own node has seen it in sync since it last connected
 * @param outdatedSince when it stopped being current, by the clock of whoever recorded that; only for people
 */
public record Replica(String node, Endpoint endpoint, long bytes, boolean caughtUp, String outdatedSince,
    Status status) {
  /**
   * Identifies a copy, and tells its peer how to connect. Peers write the values into DRBD's configuration.
   *
   * @param key an X25519 public key in hex, whose private key is stored with the data
   */
  public record Endpoint(String key, String address, int port) {
    public static final Endpoint NONE = new Endpoint("", "", 0);
    public static final int PORT_MIN = 7_800;
    public static final int PORT_MAX = 7_999;

    public Endpoint {
      boolean isValid = key.isEmpty() ? address.isEmpty() && port == 0 : key.matches("[0-9a-f]{88}")
          && address.matches("[0-9a-f.:]+") && IpSyntax.parse(address).isPresent() && port >= PORT_MIN
          && port <= PORT_MAX;
      if (!isValid) {
        throw new IllegalArgumentException("a copy has a malformed key, address or port");
      }
    }
  }

  /**
   * What the node reports, for people. No decision about data depends on it.
   *
   * @param partial whether the copy is unusable until its resynchronisation ends
   * @param behindBytes what a running resynchronisation has left to copy
   * @param problem empty if there is none
   */
  public record Status(boolean partial, long behindBytes, String problem) {
    public static final Status SOUND = new Status(false, 0, "");

    private static final int PROBLEM_CHARS_MAX = 400;

    public Status {
      problem = problem.substring(0, Math.min(problem.length(), PROBLEM_CHARS_MAX)).replaceAll("\\p{C}", " ");
    }
  }

  public Replica {
    endpoint = requireNonNullElse(endpoint, Endpoint.NONE);
    status = requireNonNullElse(status, Status.SOUND);
    outdatedSince = outdatedSince.replaceAll("[^-0-9:TZ]", "");
  }

  /** A copy that the node has yet to create. */
  public static Replica requested(String node) {
    return new Replica(node, Endpoint.NONE, 0, false, "", Status.SOUND);
  }

  public boolean exists() {
    return !endpoint.equals(Endpoint.NONE);
  }

  public Replica with(Endpoint newEndpoint, long newBytes) {
    return new Replica(node, newEndpoint, newBytes, caughtUp, outdatedSince, status);
  }

  public Replica with(Status newStatus) {
    return new Replica(node, endpoint, bytes, caughtUp, outdatedSince, newStatus);
  }

  public Replica withCaughtUp(boolean hasCaughtUp) {
    return new Replica(node, endpoint, bytes, hasCaughtUp, outdatedSince, status);
  }

  Replica withOutdatedSince(String time) {
    return new Replica(node, endpoint, bytes, caughtUp, time, status);
  }
}
