package dev.keelson.orchestrator.program;

import dev.keelson.api.etcd.auth.LocalClients;
import dev.keelson.api.etcd.auth.Reservation;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.TcpAddress;
import dev.keelson.api.etcd.config.TlsSettings;
import dev.keelson.orchestrator.client.join.Protection;
import dev.keelson.orchestrator.history.HistoryKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Warns when the store can be reached without authentication. The store does not know the permissions of Kubernetes, so
 * any client of its etcd API can read and change every object, including Secrets and roles.
 */
record StoreExposure(Settings settings) {
  /** The objects, their history, and the key through which API servers agree on what to compact. */
  private static final List<String> KUBERNETES_KEYS = List.of("/registry/", HistoryKey.ROOT, "compact_rev_key");

  /**
   * Returns the keys and operations that, on plain client URLs, only administrators of this machine may use.
   *
   * @param allowInsecure whether the operator has opened these URLs completely
   * @param protections are read for each write, because the cluster's value is in the store
   */
  static Reservation reservation(boolean allowInsecure, ProtectionFlags protections) {
    return new Reservation(allowInsecure ? List.of() : KUBERNETES_KEYS, new LocalClients(System.getenv()), true,
        () -> protections.has(Protection.STORE_RESERVE));
  }

  /** {@code allowInsecure} is {@code --insecure-client-urls}. */
  List<String> warnings(boolean allowInsecure) {
    var warnings = new ArrayList<String>();
    firstExposed(settings.client().places(), false).ifPresent(plain -> warnings.add("--listen-client-urls has http://"
        + plain + (allowInsecure
            ? ": anyone who can connect can read and change all objects of the cluster, including Secrets, without"
                + " Kubernetes authorization"
            : ": on this URL, other machines are denied access to keys under /registry, snapshots, compaction, and"
                + " member and user changes; use https:// with --trusted-ca-file, or allow full access with"
                + " --insecure-client-urls")));
    var anonymous = firstExposed(settings.client().places(), true);
    if (anonymous.isPresent() && !requiresClientCerts(settings.client().tls())) {
      warnings.add("--listen-client-urls has https://" + anonymous.get() + " without --trusted-ca-file: anyone who can"
          + " connect can read and change all objects of the cluster, unless the store's authentication is enabled");
    }
    var peerRisk = ": anyone who can connect and knows the cluster ID and a member ID can act as a member and read all"
        + " data; ";
    firstExposed(settings.member().peerPlaces(), false).ifPresent(peers -> warnings.add("--listen-peer-urls has http://"
        + peers + peerRisk + "use https:// peer URLs, which need no other flags"));
    if (!requiresClientCerts(settings.member().peerTls())) {
      firstExposed(settings.member().peerPlaces(), true)
          .ifPresent(peers -> warnings.add("--listen-peer-urls has https://"
          + peers + " without --peer-trusted-ca-file" + peerRisk + "set that flag, or remove all --peer-* flags"));
    }
    return warnings;
  }

  private static boolean requiresClientCerts(TlsSettings tls) {
    return tls.clients().proveThemselves() || !tls.clients().authorities().isEmpty();
  }

  /** The first address that other machines can connect to. */
  private static Optional<String> firstExposed(List<TcpAddress> listeners, boolean secure) {
    return listeners.stream().filter(listener -> listener.secure() == secure).map(TcpAddress::address)
        .filter(address -> address.isUnresolved() || !address.getAddress().isLoopbackAddress())
        .map(address -> address.getHostString() + ":" + address.getPort()).findFirst();
  }
}
