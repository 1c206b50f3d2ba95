package dev.keelson.orchestrator.admission.plugin.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.admission.Operation;
import dev.keelson.orchestrator.admission.Review;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.user.Names;
import java.util.Optional;

/**
 * Restricts the service account tokens that a node gets: those of pods that run on it, bound to the pod, and those of
 * the one account that its agent uses for the pod network.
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
    var spec = review.object().orElseThrow().withObjectProperty("spec");
    if (new Names.ServiceAccount(subject.namespace(), subject.name()).equals(Names.NODE_AGENTS)) {
      restrictAgentToken(review, node, spec);
    } else {
      check(review, node, spec.path("boundObjectRef"));
    }
  }

  /** Binds the token to the Node, so that deleting that revokes it. Before a node registers, it gets a short one. */
  private void restrictAgentToken(Review review, String node, ObjectNode spec) {
    var token = "node requested token of \"" + review.subject().name() + "\"";
    if (spec.path("expirationSeconds").asLong(0) > AGENTS_SECONDS_MAX) {
      throw review.forbidden(token + " for more than a day");
    }
    if (!spec.path("audiences").isEmpty()) {
      throw review.forbidden(token + " with audiences; it is valid for the API server only");
    }
    var bound = spec.path("boundObjectRef");
    if (bound.isObject()) {
      if (!bound.path("kind").asText().equals("Node") || !bound.path("name").asText().equals(node)) {
        throw review.forbidden(token + " bound to an object other than its own Node");
      }
    } else if (lookup.read("", "nodes", "", node).isPresent()) {
      spec.putObject("boundObjectRef").put("apiVersion", "v1").put("kind", "Node").put("name", node);
    } else {
      spec.put("expirationSeconds", UNBOUND_SECONDS);
    }
  }

  private void check(Review review, String node, JsonNode bound) {
    var name = bound.path("name").asText("");
    boolean pod = bound.path("apiVersion").asText("").equals("v1") && bound.path("kind").asText("").equals("Pod");
    if (!pod || name.isEmpty()) {
      throw review.forbidden("node requested token not bound to a pod");
    }
    var uid = bound.path("uid").asText("");
    if (uid.isEmpty()) {
      throw review.forbidden("node requested token with a pod binding without a uid");
    }
    var stored = lookup.sure("", "pods", review.subject().namespace(), name)
        .orElseThrow(() -> Refusals.notFound("", "pods", name));
    if (!stored.path("metadata").path("uid").asText("").equals(uid)) {
      throw review.forbidden("the UID in the bound object reference (" + uid + ") does not match the UID in record."
          + " The object might have been deleted and then recreated");
    }
    if (!stored.path("spec").path("nodeName").asText("").equals(node)) {
      throw review.forbidden("node requested token bound to a pod scheduled on a different node");
    }
    audiences.ifPresent(restriction -> restriction.check(review, stored));
  }
}
