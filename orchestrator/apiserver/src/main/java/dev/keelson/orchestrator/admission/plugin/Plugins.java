package dev.keelson.orchestrator.admission.plugin;

import dev.keelson.orchestrator.admission.Admission;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.limitrange.LimitRanger;
import dev.keelson.orchestrator.admission.plugin.node.NodeRestriction;
import dev.keelson.orchestrator.admission.podsecurity.PodSecurity;
import dev.keelson.orchestrator.admission.quota.ResourceQuotas;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** All plugins, in kube-apiserver's order. */
public final class Plugins {
  /** Plugins of kube-apiserver that need no code here: they admit everything, or are implemented elsewhere. */
  private static final Set<String> NAMES_ONLY = Set.of("AlwaysAdmit");

  private Plugins() {}

  /**
   * Creates the enabled plugins.
   *
   * @param permission checks permissions with the authorizers
   * @param random generates the names of token volumes
   * @param extensions the webhooks and policies
   * @throws IllegalArgumentException if a plugin name is unknown
   */
  public static Admission standard(Lookup lookup, PermissionCheck permission, RandomGenerator random,
      Extensions extensions, PluginFlags flags, Release release) {
    var all = all(lookup, permission, random, extensions, release);
    var known = all.stream().map(Plugin::name).collect(Collectors.toSet());
    refuseUnknown("enable-admission-plugins", flags.enabled(), known);
    refuseUnknown("disable-admission-plugins", flags.disabled(), known);
    var wanted = all.stream().filter(flags::enables).toList();
    return new Admission(
        wanted.stream().map(Plugin::mutator).toList(), wanted.stream().map(Plugin::checker).toList());
  }

  private static void refuseUnknown(String flag, Set<String> names, Set<String> known) {
    for (var name : names) {
      if (!known.contains(name) && !NAMES_ONLY.contains(name)) {
        throw new IllegalArgumentException(flag + " plugin \"" + name + "\" is unknown; known plugins: "
            + known.stream().sorted().collect(Collectors.joining(", ")));
      }
    }
  }

  private static List<Plugin> all(
      Lookup lookup, PermissionCheck permission, RandomGenerator random, Extensions extensions, Release release) {
    return List.of(
        Plugin.mutating("NamespaceLifecycle", new NamespaceLifecycle(lookup)),
        Plugin.both("LimitRanger", new LimitRanger(lookup, release)),
        Plugin.both("ServiceAccount", new ServiceAccounts(lookup, new TokenVolume(random))),
        // Not a default of kube-apiserver, but every installer enables it.
        Plugin.mutating("NodeRestriction", new NodeRestriction(lookup, permission, release)),
        Plugin.mutating("TaintNodesByCondition", new TaintNodesByCondition()),
        Plugin.both("AlwaysPullImages", new AlwaysPullImages()).optional(),
        Plugin.checking("PodSecurity", new PodSecurity(lookup, release)),
        Plugin.both("Priority", new Priority(lookup, release)),
        Plugin.mutating("DefaultTolerationSeconds", new DefaultTolerationSeconds()),
        Plugin.mutating("DefaultStorageClass", new DefaultStorageClass(lookup)),
        Plugin.mutating("StorageObjectInUseProtection", new StorageObjectInUseProtection()),
        Plugin.checking("PersistentVolumeClaimResize", new PersistentVolumeClaimResize(lookup)),
        Plugin.both("RuntimeClass", new RuntimeClasses(lookup)),
        Plugin.checking("CertificateApproval", new CertificateApproval(permission)),
        Plugin.checking("CertificateSigning", new CertificateSigning(permission)),
        Plugin.checking("CertificateSubjectRestriction", new CertificateSubjectRestriction()),
        Plugin.mutating("DefaultIngressClass", new DefaultIngressClass(lookup)),
        Plugin.checking("DenyServiceExternalIPs", new DenyServiceExternalIps()).optional(),
        Plugin.mutating("PodTopologyLabels", new PodTopologyLabels(lookup))
            .since(Feature.POD_TOPOLOGY_LABELS_ADMISSION.since(), release),
        // Kubernetes has it since 1.36. Here it also protects against agents that are older than the server.
        Plugin.checking("NodeDeclaredFeatureValidator", new NodeDeclaredFeatureValidator(lookup))
            .since(Release.V1_33, release),
        Plugin.checking("PodResizeValidator", new PodResizeValidator(lookup)).since(Release.V1_36, release),
        Plugin.mutating("MutatingAdmissionPolicy", extensions.mutatingPolicies())
            .since(Feature.MUTATING_ADMISSION_POLICY.since(), release),
        Plugin.mutating("MutatingAdmissionWebhook", extensions.mutatingWebhooks()),
        Plugin.checking("ValidatingAdmissionPolicy", extensions.policies()),
        Plugin.checking("ValidatingAdmissionWebhook", extensions.validatingWebhooks()),
        Plugin.checking("ResourceQuota", new ResourceQuotas(lookup, permission)));
  }
}
