package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Mutator;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.PermissionCheck;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pki.Signer;
import dev.keelson.orchestrator.pki.SigningRequest;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.certificates.v1.CertificateSigningRequest;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.user.User;
import java.util.Optional;

/** Restricts nodes to writes about themselves and their own pods. */
public final class NodeRestriction implements Mutator {
  private static final String USER_PREFIX = "system:node:";
  private static final String GROUP = "system:nodes";
  private static final String LEASE_NAMESPACE = "kube-node-lease";

  private final Lookup lookup;
  private final NodePods pods;
  private final NodeTokens tokens;
  private final NodeVolumes volumes;

  public NodeRestriction(Lookup lookup, PermissionCheck permission, Release release) {
    this.lookup = lookup;
    this.pods = new NodePods(lookup, release);
    this.tokens = new NodeTokens(lookup, release.has(Feature.SERVICE_ACCOUNT_NODE_AUDIENCE_RESTRICTION)
        ? Optional.of(new NodeAudiences(lookup, permission)) : Optional.empty());
    this.volumes = new NodeVolumes(lookup);
  }

  @Override
  public void mutate(Review review) {
    if (!isNode(review.user())) {
      return;
    }
    var node = review.user().name().substring(USER_PREFIX.length());
    if (node.isEmpty()) {
      throw review.forbidden("could not determine node from user \"" + review.user().name() + "\"");
    }
    var resource = review.subject().resource();
    switch (resource.qualified()) {
      case "pods" -> pods.check(review, node);
      case "nodes" -> {
        NodeObjects.check(review, node);
        PodRanges.check(review, node, lookup);
      }
      case "persistentvolumeclaims" -> checkClaim(review, node);
      case "persistentvolumes" -> volumes.check(review, node);
      case "storageclasses.storage.k8s.io" -> volumes.checkClass(review, node);
      case "serviceaccounts" -> tokens.check(review, node);
      case "leases.coordination.k8s.io" -> checkLease(review, node);
      case "csinodes.storage.k8s.io" -> checkCsiNode(review, node);
      case "resourceslices.resource.k8s.io" -> NodeSlices.check(review, node, lookup);
      case "certificatesigningrequests.certificates.k8s.io" -> checkSigningRequest(review);
      default -> { }
    }
  }

  static boolean isNode(User user) {
    return user.isIn(GROUP) && user.name().startsWith(USER_PREFIX);
  }

  private static void checkClaim(Review review, String node) {
    if (!review.subject().subresource().equals("status")) {
      throw review.forbidden("may only update PVC status");
    }
    if (review.operation() != Operation.UPDATE) {
      throw review.forbidden("unexpected operation \"" + review.operation() + "\"");
    }
    var claim = protectedParts(review.object(PersistentVolumeClaim.TYPE).orElseThrow());
    if (!claim.equals(protectedParts(review.old(PersistentVolumeClaim.TYPE).orElseThrow()))) {
      throw review.forbidden("node \"" + node + "\" is not allowed to update fields other than status.capacity and"
          + " status.conditions");
    }
  }

  private static PersistentVolumeClaim protectedParts(PersistentVolumeClaim claim) {
    var rest = claim.copy();
    rest.editMetadata().removeResourceVersion().removeManagedFields();
    rest.editStatus().removeCapacity().removeConditions().removeAllocatedResources().removeAllocatedResourceStatuses();
    return rest;
  }

  private static void checkLease(Review review, String node) {
    if (!review.subject().namespace().equals(LEASE_NAMESPACE)) {
      throw review.forbidden("can only access leases in the \"" + LEASE_NAMESPACE + "\" system namespace");
    }
    if (!review.subject().name().equals(node)) {
      throw review.forbidden("can only access node lease with the same name as the requesting node");
    }
  }

  private static void checkCsiNode(Review review, String node) {
    if (!review.subject().name().equals(node)) {
      throw review.forbidden("can only access CSINode with the same name as the requesting node");
    }
  }

  /** Without this check, an approver that trusts nodes would issue one node the certificate of another. */
  private static void checkSigningRequest(Review review) {
    if (review.operation() != Operation.CREATE) {
      return;
    }
    var spec = review.object(CertificateSigningRequest.TYPE).orElseThrow().spec();
    if (Signer.of(spec.signerName()).filter(each -> each != Signer.KUBE_APISERVER_CLIENT).isEmpty()) {
      return;
    }
    try {
      var request = SigningRequest.parse(spec.request());
      if (!request.commonName().equals(review.user().name())) {
        throw review.forbidden("can only create a node CSR with CN=" + review.user().name());
      }
    } catch (IllegalArgumentException malformed) {
      throw review.forbidden("unable to parse csr: " + malformed.getMessage());
    }
  }
}
