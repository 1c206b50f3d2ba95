package dev.keelson.orchestrator.program.controllers;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Normalizes the names in {@code --controllers}: Kubernetes 1.32's names, its older aliases, and Keelson's own. */
final class ControllerNames {
  private static final Logger LOG = LoggerFactory.getLogger(ControllerNames.class);

  private static final String SUFFIX = "-controller";

  /** The names as {@link ControllerRoster} spells them. */
  private static final Set<String> NAMES = Set.of("bootstrap-signer", "certificatesigningrequest-approving",
      "certificatesigningrequest-cleaner", "certificatesigningrequest-signing", "cronjob", "daemonset", "deployment",
      "disruption", "disruption-leftovers", "endpoints", "endpointslice", "endpointslice-mirroring", "ephemeral-volume",
      "garbage-collector", "horizontalpodautoscaler", "job", "job-stray-pods", "namespace", "node-ipam",
      "node-lifecycle", "node-network", "device-taint-eviction", "resourceclaim", "resourceclaim-release",
      "persistentvolume-attach-detach", "persistentvolume-expander", "cluster-dns", "fencing", "machine-loss",
      "persistentvolume-binder", "persistentvolume-protection", "persistentvolumeclaim-protection",
      "pod-garbage-collector", "pod-network-loss",
      "replicaset", "replicationcontroller", "resourcequota", "root-ca-certificate-publisher",
      "service-lb", "serviceaccount", "serviceaccount-token", "statefulset", "taint-eviction", "token-cleaner", "ttl",
      "ttl-after-finished", "service-cidr", "volumeattributesclass-protection", "node-shutdown",
      "rebalance");

  /** Controllers of Kubernetes whose work is done by the API server here, or is not implemented. */
  private static final Set<String> WITHOUT_CONTROLLER = Set.of("cloud-node-lifecycle", "clusterrole-aggregation",
      "legacy-serviceaccount-token-cleaner", "node-route", "selinux-warning", "storage-version-migrator",
      "storageversion-garbage-collector", "validatingadmissionpolicy-status");

  private static final Map<String, String> ALIASES = Map.ofEntries(
      Map.entry("attachdetach", "persistentvolume-attach-detach"),
      Map.entry("bootstrapsigner", "bootstrap-signer"),
      Map.entry("csrapproving", "certificatesigningrequest-approving"),
      Map.entry("csrcleaner", "certificatesigningrequest-cleaner"),
      Map.entry("csrsigning", "certificatesigningrequest-signing"),
      Map.entry("endpoint", "endpoints"),
      Map.entry("endpointslicemirroring", "endpointslice-mirroring"),
      Map.entry("garbagecollector", "garbage-collector"),
      Map.entry("horizontal-pod-autoscaler", "horizontalpodautoscaler"),
      Map.entry("horizontalpodautoscaling", "horizontalpodautoscaler"),
      Map.entry("legacy-service-account-token-cleaner", "legacy-serviceaccount-token-cleaner"),
      Map.entry("nodeipam", "node-ipam"),
      Map.entry("nodelifecycle", "node-lifecycle"),
      Map.entry("podgc", "pod-garbage-collector"),
      Map.entry("pv-protection", "persistentvolume-protection"),
      Map.entry("pvc-protection", "persistentvolumeclaim-protection"),
      Map.entry("root-ca-cert-publisher", "root-ca-certificate-publisher"),
      Map.entry("route", "node-route"),
      Map.entry("service", "service-lb"),
      Map.entry("storage-version-gc", "storageversion-garbage-collector"),
      Map.entry("tokencleaner", "token-cleaner"));

  private ControllerNames() {}

  /**
   * Converts the list to the roster's names. An unknown name only logs a warning, because a typo must not keep a member
   * of the store from starting.
   *
   * @param items values of the form {@code NAME}, {@code -NAME} or {@code *}
   */
  static List<String> read(List<String> items) {
    var names = new ArrayList<String>();
    for (var item : items) {
      boolean isExcluded = item.startsWith("-");
      var name = isExcluded ? item.substring(1) : item;
      names.add((isExcluded ? "-" : "") + (name.equals("*") ? name : canonicalName(name)));
    }
    return names;
  }

  private static String canonicalName(String name) {
    var shorter = name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    var canonical = ALIASES.getOrDefault(shorter, shorter);
    if (!NAMES.contains(canonical) && !WITHOUT_CONTROLLER.contains(canonical)) {
      LOG.warn("--controllers: \"{}\" is not in the list of known controllers", name);
      return name;
    }
    return canonical;
  }
}
