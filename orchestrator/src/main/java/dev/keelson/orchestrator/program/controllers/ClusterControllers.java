package dev.keelson.orchestrator.program.controllers;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.authn.TokenIssuer;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.account.DefaultAccountController;
import dev.keelson.orchestrator.controller.account.RootCaPublisher;
import dev.keelson.orchestrator.controller.account.TokenSecretController;
import dev.keelson.orchestrator.controller.account.TokenSecretController.TokenSigner;
import dev.keelson.orchestrator.controller.attach.AttachDetachController;
import dev.keelson.orchestrator.controller.balancer.BalancerController;
import dev.keelson.orchestrator.controller.binding.BinderController;
import dev.keelson.orchestrator.controller.bootstrap.ClusterInfoController;
import dev.keelson.orchestrator.controller.bootstrap.TokenCleanerController;
import dev.keelson.orchestrator.controller.certificate.ApprovalController;
import dev.keelson.orchestrator.controller.certificate.CsrCleanerController;
import dev.keelson.orchestrator.controller.certificate.SigningController;
import dev.keelson.orchestrator.controller.device.ClaimReleaseController;
import dev.keelson.orchestrator.controller.device.ResourceClaimController;
import dev.keelson.orchestrator.controller.dns.ClusterDnsController;
import dev.keelson.orchestrator.controller.endpoint.EndpointSliceController;
import dev.keelson.orchestrator.controller.endpoint.EndpointsController;
import dev.keelson.orchestrator.controller.endpoint.MirroringController;
import dev.keelson.orchestrator.controller.garbage.GarbageController;
import dev.keelson.orchestrator.controller.namespace.NamespaceController;
import dev.keelson.orchestrator.controller.node.DeviceTaintEvictionController;
import dev.keelson.orchestrator.controller.node.FencingController;
import dev.keelson.orchestrator.controller.node.NodeIpamController;
import dev.keelson.orchestrator.controller.node.NodeLifecycleController;
import dev.keelson.orchestrator.controller.node.NodeNetworkController;
import dev.keelson.orchestrator.controller.node.NodeTtlController;
import dev.keelson.orchestrator.controller.node.TaintEvictionController;
import dev.keelson.orchestrator.controller.podgc.PodGcController;
import dev.keelson.orchestrator.controller.quota.QuotaController;
import dev.keelson.orchestrator.controller.servicecidr.ServiceCidrController;
import dev.keelson.orchestrator.controller.volume.AttributesClassProtectionController;
import dev.keelson.orchestrator.controller.volume.ClaimProtectionController;
import dev.keelson.orchestrator.controller.volume.EphemeralVolumeController;
import dev.keelson.orchestrator.controller.volume.ExpandController;
import dev.keelson.orchestrator.controller.volume.VolumeProtectionController;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.TokenKeys;
import dev.keelson.orchestrator.program.controllers.ControllerRoster.Entry;
import dev.keelson.orchestrator.user.Names.ServiceAccount;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The controllers for the cluster itself, as opposed to workloads. */
final class ClusterControllers {
  private ClusterControllers() {}

  static List<Entry> of(ControllerSettings settings) {
    var all = new ArrayList<>(withoutSettings());
    all.addAll(nodeControllers());
    all.add(new Entry("persistentvolume-attach-detach", "attachdetach-controller",
        context -> new AttachDetachController(context, settings.forceDetach())));
    settings.clusterCidr().ifPresent(cidr -> all.add(new Entry("node-ipam", "node-controller",
        context -> new NodeIpamController(context, cidr, settings.serviceRanges(), settings.network()))));
    all.add(new Entry(NodeNetworkController.NAME, "node-controller",
        context -> new NodeNetworkController(context, settings.network())));
    all.add(new Entry(ClusterDnsController.NAME, "cluster-dns-controller",
        context -> new ClusterDnsController(context, settings.network().dns())));
    settings.balancers().ifPresent(pool -> all.add(new Entry("service-lb", "service-controller",
        context -> new BalancerController(context, pool))));
    all.addAll(withKeys(settings.keys()));
    return all;
  }

  /** Returns the controllers that need no settings, apart from those for nodes, in alphabetical order. */
  private static List<Entry> withoutSettings() {
    return List.of(
        new Entry("bootstrap-signer", "bootstrap-signer", ClusterInfoController::new),
        new Entry("certificatesigningrequest-approving", "certificate-controller", ApprovalController::new),
        new Entry("certificatesigningrequest-cleaner", "certificate-controller", CsrCleanerController::new),
        new Entry("endpoints", "endpoint-controller", EndpointsController::new),
        new Entry("endpointslice", "endpointslice-controller", "endpoint-slice-controller",
            EndpointSliceController::new),
        new Entry("endpointslice-mirroring", "endpointslicemirroring-controller",
            "endpoint-slice-mirroring-controller", MirroringController::new),
        new Entry("ephemeral-volume", "ephemeral-volume-controller", "ephemeral_volume",
            EphemeralVolumeController::new),
        new Entry("garbage-collector", "generic-garbage-collector", "garbage-collector-controller",
            GarbageController::new),
        new Entry("namespace", "namespace-controller", NamespaceController::new),
        new Entry("persistentvolume-binder", "persistent-volume-binder", "persistentvolume-controller",
            BinderController::new),
        new Entry("persistentvolume-expander", "expand-controller", "volume_expand", ExpandController::new),
        new Entry("persistentvolume-protection", "pv-protection-controller",
            VolumeProtectionController::new),
        new Entry("persistentvolumeclaim-protection", "pvc-protection-controller",
            ClaimProtectionController::new),
        new Entry("resourceclaim", "resource-claim-controller", "resource_claim", ResourceClaimController::new),
        new Entry("resourceclaim-release", "resource-claim-controller", "resource_claim", ClaimReleaseController::new),
        new Entry("resourcequota", "resourcequota-controller", QuotaController::new),
        new Entry("service-cidr", "service-cidrs-controller", ServiceCidrController::new),
        new Entry("serviceaccount", "service-account-controller", DefaultAccountController::new),
        new Entry("token-cleaner", "token-cleaner", TokenCleanerController::new),
        new Entry("volumeattributesclass-protection", "volumeattributesclass-protection-controller",
            AttributesClassProtectionController::new));
  }

  private static List<Entry> nodeControllers() {
    return List.of(
        new Entry("device-taint-eviction", "device-taint-eviction-controller", DeviceTaintEvictionController::new),
        new Entry(FencingController.NAME, "node-controller", "fencing-controller",
            context -> new FencingController(context, SystemTime.CLOCK)),
        new Entry("node-lifecycle", "node-controller", NodeLifecycleController::new),
        new Entry("pod-garbage-collector", "pod-garbage-collector", PodGcController::new),
        new Entry("taint-eviction", "node-controller", "taint-eviction-controller", TaintEvictionController::new),
        new Entry("ttl", "ttl-controller", NodeTtlController::new));
  }

  /** The controllers that sign certificates and tokens, or publish the CA certificate. */
  private static List<Entry> withKeys(ControllerKeys keys) {
    Supplier<String> caBundle = () -> Certificates.pem(keys.rootAuthorities().get());
    var entries = new ArrayList<Entry>();
    if (!keys.rootAuthorities().get().isEmpty()) {
      entries.add(new Entry("root-ca-certificate-publisher", "root-ca-cert-publisher",
          context -> new RootCaPublisher(context, caBundle)));
    }
    keys.tokens().ifPresent(tokens -> entries.add(new Entry("serviceaccount-token", Entry.PROGRAM,
        context -> new TokenSecretController(context, caBundle, signer(tokens, context)))));
    keys.signer().ifPresent(signer -> entries.add(
        new Entry("certificatesigningrequest-signing", "certificate-controller", context -> new SigningController(
            context, new Issuer(context.clock(), new SecureRandom()), signer, keys.signedFor()))));
    return entries;
  }

  private static TokenSigner signer(Supplier<TokenKeys> keys, ControllerContext context) {
    // Such tokens have no issuer, audiences or token ID.
    var issuer = new TokenIssuer("", List.of(), keys, context.clock(), () -> "");
    return (namespace, account, uid, secret) ->
        issuer.issueForSecret(new ServiceAccount(namespace, account), uid, secret);
  }
}
