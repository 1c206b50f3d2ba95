package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.authentication.v1.BoundObjectReference;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequest;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequestSpec;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.user.Names;
import java.util.Optional;

/**
 * Restricts a node to two kinds of service account token: tokens bound to one of its pods, and tokens of the account
 * that its agent uses for the pod network.
 */
final class NodeTokens {
  /** The lifetime that the agent requests. */
  private static final long AGENTS_SECONDS_MAX = 86_400;
  /** The shortest lifetime that a token can have. */
  private static final long UNBOUND_SECONDS = 600;

  private final Lookup lookup;
  private final Optional<NodeAudiences> audiences;

  NodeTokens(Lookup lookup, Optional<NodeAudiences> audiences) {
    this.lookup = lookup;
    this.audiences = audiences;
  }

  void check(Review review, String node) {
    var subject = review.subject();
    if (review.operation() != Operation.CREATE || !subject.subresource().equals("token")) {
      return;
    }
    var spec = review.object(TokenRequest.TYPE).orElseThrow().editSpec();
    if (new Names.ServiceAccount(subject.namespace(), subject.name()).equals(Names.NODE_AGENTS)) {
      restrictAgentToken(review, node, spec);
    } else {
      check(review, node, spec.boundObjectRef());
    }
  }

  /** Binds the token to the Node, so that it is revoked with the Node. An unregistered node gets a short-lived one. */
  private void restrictAgentToken(Review review, String node, TokenRequestSpec spec) {
    var token = "node requested token of \"" + review.subject().name() + "\"";
    if (spec.expirationSeconds().orElse(0) > AGENTS_SECONDS_MAX) {
      throw review.forbidden(token + " for more than a day");
    }
    if (!spec.audiences().isEmpty()) {
      throw review.forbidden(token + " with audiences; it is valid for the API server only");
    }
    var bound = spec.boundObjectRef();
    if (bound.isPresent()) {
      if (!bound.kind().equals("Node") || !bound.name().equals(node)) {
        throw review.forbidden(token + " bound to an object other than its own Node");
      }
    } else if (lookup.read(Node.TYPE, "", node).isPresent()) {
      spec.editBoundObjectRef().setApiVersion("v1").setKind("Node").setName(node);
    } else {
      spec.setExpirationSeconds(UNBOUND_SECONDS);
    }
  }

  private void check(Review review, String node, BoundObjectReference bound) {
    var name = bound.name();
    boolean pod = bound.apiVersion().equals("v1") && bound.kind().equals("Pod");
    if (!pod || name.isEmpty()) {
      throw review.forbidden("node requested token not bound to a pod");
    }
    var uid = bound.uid();
    if (uid.isEmpty()) {
      throw review.forbidden("node requested token with a pod binding without a uid");
    }
    var stored = lookup.findOrRead(Pod.TYPE, review.subject().namespace(), name)
        .orElseThrow(() -> Refusals.notFound("", "pods", name));
    if (!stored.uid().equals(uid)) {
      throw review.forbidden("the UID in the bound object reference (" + uid + ") does not match the UID in record."
          + " The object might have been deleted and then recreated");
    }
    if (!stored.spec().nodeName().equals(node)) {
      throw review.forbidden("node requested token bound to a pod scheduled on a different node");
    }
    audiences.ifPresent(restriction -> restriction.check(review, stored));
  }
}
