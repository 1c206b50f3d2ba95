package dev.keelson.agent.volume.replica;

import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.volume.data.Replica;
import java.nio.file.Path;

/**
 * The configuration of one DRBD device. Its minor number is its port.
 *
 * @param peer {@link Replica.Endpoint#NONE} until it connects
 */
record DrbdConfig(Replica.Endpoint own, Replica.Endpoint peer) {
  private static final long RATE_KIB_MIN = 250;
  private static final long RATE_KIB_MAX = 4 << 20;

  int minor() {
    return own.port();
  }

  /**
   * Returns the text for drbdadm. A silent peer is dropped within 5 s, and one whose disk hangs within 10 s. The
   * host has no name, because that can change.
   *
   * @param links the start of the names of the links to the loop devices and to the volume's directory
   * @param bandwidth the bytes per second of a resynchronisation; 0 for no limit
   */
  String text(String resource, Path links, String secret, long bandwidth) {
    long rate = bandwidth == 0 ? RATE_KIB_MAX : Math.clamp(bandwidth >> 10, RATE_KIB_MIN, RATE_KIB_MAX);
    var noPeer = new Replica.Endpoint(own.key(), "127.0.0.1", own.port()); // drbdadm requires one
    return """
        resource %1$s {
          device minor %2$d;
          disk %3$s.disk;
          meta-disk %3$s.metadata;
          options { on-no-data-accessible io-error; }
          disk {
            fencing resource-and-stonith; on-io-error detach;
            resync-rate %4$dk; c-max-rate %4$dk; c-min-rate %5$dk; c-fill-target 1M;
          }
          net {
            protocol C; cram-hmac-alg sha256; shared-secret "%6$s"; verify-alg sha256;
            timeout 20; ko-count 5; ping-int 3; ping-timeout 20; connect-int 3; max-buffers 8000;
          }
          handlers { fence-peer "test -e %3$s.home/%7$s && exit 4; exit 1"; }
          on "_this_host" { address %8$s; }
          on peer-of-%1$s { address %9$s; }
        }
        """.formatted(resource, minor(), links, rate, Math.max(RATE_KIB_MIN, rate / 4), secret, ReplicaHome.ALONE,
        address(own), address(peer.equals(Replica.Endpoint.NONE) ? noPeer : peer));
  }

  private static String address(Replica.Endpoint endpoint) {
    return (IpSyntax.isV6(endpoint.address()) ? "ipv6 [%s]:%d" : "ipv4 %s:%d")
        .formatted(endpoint.address(), endpoint.port());
  }
}
