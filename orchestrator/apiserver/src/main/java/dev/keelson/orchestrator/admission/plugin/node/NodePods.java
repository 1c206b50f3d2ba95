package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.pod.PodReferences;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.List;
import java.util.Optional;

/** Restricts a node to creating mirror pods, and to deleting, evicting and updating the status of its own pods. */
final class NodePods {
  private static final String MIRROR = "kubernetes.io/config.mirror";

  private final Lookup lookup;
  private final Release release;

  NodePods(Lookup lookup, Release release) {
    this.lookup = lookup;
    this.release = release;
  }

  void check(Review review, String node) {
    switch (review.subject().subresource()) {
      case "" -> checkPod(review, node);
      case "status" -> checkStatus(review, node);
      case "eviction" -> checkEviction(review, node);
      default -> throw review.forbidden("unexpected pod subresource \"" + review.subject().subresource()
          + "\", only 'status' and 'eviction' are allowed");
    }
  }

  private void checkPod(Review review, String node) {
    switch (review.operation()) {
      case CREATE -> checkMirror(review, node, review.object(Pod.TYPE).orElseThrow());
      case DELETE -> requireOwn(review, node, review.old(Pod.TYPE).orElseThrow(),
          "node \"" + node + "\" can only delete pods with spec.nodeName set to itself");
      case UPDATE, CONNECT -> throw review.forbidden("unexpected operation \"" + review.operation()
          + "\", node \"" + node + "\" can only create and delete mirror pods");
    }
  }

  private static void checkStatus(Review review, String node) {
    if (review.operation() != Operation.UPDATE) {
      throw review.forbidden("unexpected operation \"" + review.operation() + "\"");
    }
    var old = review.old(Pod.TYPE).orElseThrow();
    var pod = review.object(Pod.TYPE).orElseThrow();
    requireOwn(review, node, old,
        "node \"" + node + "\" can only update pod status for pods with spec.nodeName set to itself");
    if (!pod.metadata().labels().equals(old.metadata().labels())) {
      throw review.forbidden("node \"" + node + "\" cannot update labels through pod status");
    }
    if (!pod.status().resourceClaimStatuses().equals(old.status().resourceClaimStatuses())) {
      throw review.forbidden("node \"" + node + "\" cannot update resource claim statues");
    }
    if (!pod.status().extendedResourceClaimStatus().equals(old.status().extendedResourceClaimStatus())) {
      throw review.forbidden("node \"" + node + "\" cannot update extended resource claim status");
    }
  }

  private void checkEviction(Review review, String node) {
    var subject = review.subject();
    if (review.operation() != Operation.CREATE) {
      throw review.forbidden("unexpected operation " + review.operation());
    }
    var pod = lookup.findOrRead(Pod.TYPE, subject.namespace(), subject.name())
        .orElseThrow(() -> Refusals.notFound("", "pods", subject.name()));
    requireOwn(review, node, pod, "node " + node + " can only evict pods with spec.nodeName set to itself");
  }

  private static void requireOwn(Review review, String node, Pod pod, String why) {
    if (!pod.spec().nodeName().equals(node)) {
      throw review.forbidden(why);
    }
  }

  private void checkMirror(Review review, String node, Pod pod) {
    if (!pod.metadata().annotations().containsKey(MIRROR)) {
      throw review.forbidden("pod does not have \"" + MIRROR + "\" annotation, node \"" + node
          + "\" can only create mirror pods");
    }
    requireOwn(review, node, pod, "node \"" + node + "\" can only create pods with spec.nodeName set to itself");
    checkOwner(review, node, pod.metadata().ownerReferences());
    checkReferences(review, node, pod.spec());
  }

  private void checkOwner(Review review, String node, List<OwnerReference> owners) {
    if (owners.size() > 1) {
      throw nodeForbidden(review, node, "can only create pods with a single owner reference set to itself");
    }
    var owner = owners.isEmpty() ? OwnerReference.ABSENT : owners.getFirst();
    boolean itself = owner.apiVersion().equals("v1") && owner.kind().equals("Node") && owner.name().equals(node);
    if (!itself) {
      throw nodeForbidden(review, node, "can only create pods with an owner reference set to itself");
    }
    if (!owner.controller().orElse(false)) {
      throw nodeForbidden(review, node, "can only create pods with a controller owner reference set to itself");
    }
    if (owner.blockOwnerDeletion().orElse(false)) {
      throw nodeForbidden(review, node, "must not set blockOwnerDeletion on an owner reference");
    }
    var stored = lookup.findOrRead(Node.TYPE, "", node).orElseThrow(() -> Refusals.notFound("", "nodes", node));
    var claimed = owner.uid();
    var uid = stored.uid();
    if (!claimed.equals(uid)) {
      throw review.forbidden("node " + node + " UID mismatch: expected " + claimed + " got " + uid);
    }
  }

  private void checkReferences(Review review, String node, PodSpec spec) {
    var implied = release.atLeast(Release.V1_34) ? PodReferences.firstImplied(spec) : Optional.<String>empty();
    PodReferences.first(spec).or(() -> implied).ifPresent(kind -> {
      throw nodeForbidden(review, node, "can not create pods that reference " + kind);
    });
  }

  private static Refusal nodeForbidden(Review review, String node, String what) {
    return review.forbidden("node \"" + node + "\" " + what);
  }
}
