package dev.keelson.agent.server;

import dev.keelson.orchestrator.client.review.Access;
import dev.keelson.orchestrator.client.review.AccessReviews;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;

/** Decides whether a user may access this node. Thread-safe; blocks on the API. */
record NodeAuthorization(String nodeName, AccessReviews reviews) {
  /** Rejects users without the permission, with kubelet's message. */
  void require(User user, NodePermission permission) {
    if (permission.subresources().stream().noneMatch(part ->
        reviews.allows(user, new Access.ToObject(permission.verb(), "nodes", part, nodeName)))) {
      throw new Refusal(Reason.FORBIDDEN, "Forbidden (user=%s, verb=%s, resource=nodes, subresource=%s)"
          .formatted(user.name(), permission.verb(), permission.subresources().getLast()));
    }
  }
}
