package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.auth.Reservation;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.api.etcd.config.TlsSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns when the store can be reached without authentication. The store does not know the permissions of Kubernetes, so
 * whoever can use its etcd API can read and change every object, including Secrets and roles.
 */
record StoreExposure(Settings settings) {
  /** The objects, and the key through which API servers agree on what to compact. */
  private static final List<String> KUBERNETES_KEYS = List.of("/registry/", "compact_rev_key");

  /**
   * What other machines cannot use through plain client URLs.
   *
   * @param accepted whether the operator has opened these URLs completely
   */
  static Reservation reservation(boolean accepted) {
    return accepted ? Reservation.NONE : Reservation.of(KUBERNETES_KEYS);
  }

  /**
   * The warnings for the log.
   *
   * @param accepted whether the operator has opened plain client URLs completely
   */
  List<String> warnings(boolean accepted) {
    var warnings = new ArrayList<String>();
    reached(settings.client().places(), false).ifPresent(plain -> warnings.add("--listen-client-urls has http://"
        + plain + (accepted
            ? ": whoever reaches it reads and changes all objects of the cluster, Secrets too, past all rights of"
                + " Kubernetes"
            : ": other machines are refused keys under /registry, snapshots, compaction, and changes of members and"
                + " users there; use https:// with --trusted-ca-file, or allow everything with"
                + " --insecure-client-urls")));
    var anonymous = reached(settings.client().places(), true);
    if (anonymous.isPresent() && !asksForCertificates(settings.client().tls())) {
      warnings.add("--listen-client-urls has https://" + anonymous.get() + " without --trusted-ca-file: whoever reaches"
          + " it reads and changes all objects of the cluster, unless users are enabled in the store");
    }
    var strangers = ": whoever reaches it, and has heard the ids of the cluster and of a member, can take part and gets"
        + " all data; ";
    reached(settings.member().peerPlaces(), false).ifPresent(peers -> warnings.add("--listen-peer-urls has http://"
        + peers + strangers + "https:// peer URLs need no further flags"));
    if (!asksForCertificates(settings.member().peerTls())) {
      reached(settings.member().peerPlaces(), true).ifPresent(peers -> warnings.add("--listen-peer-urls has https://"
          + peers + " without --peer-trusted-ca-file" + strangers + "give that flag, or no --peer-… flags at all"));
    }
    return warnings;
  }

  private static boolean asksForCertificates(TlsSettings tls) {
    return tls.clients().proveThemselves() || !tls.clients().authorities().isEmpty();
  }

  /** The first that other machines reach. */
  private static Optional<String> reached(List<TcpAddress> places, boolean secure) {
    return places.stream().filter(place -> place.secure() == secure).map(TcpAddress::address)
        .filter(address -> address.isUnresolved() || !address.getAddress().isLoopbackAddress())
        .map(address -> address.getHostString() + ":" + address.getPort()).findFirst();
  }
}
