package dev.keelson.orchestrator.flow;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.user.User;

/**
 * A request as flow control sees it.
 *
 * @param bytes the estimated size of a list, or of the initial events of a watch; otherwise 0
 * @param deadline the {@link FlowClock#nanos} at which it stops waiting
 */
public record FlowRequest(Flow flow, User user, RequestInfo info, long bytes, long deadline) {
  boolean isWatch() {
    return info.verb().equals("watch");
  }

  /** Reviews of tokens and permissions are sent as creates, but store nothing. */
  boolean isWrite() {
    return switch (info.verb()) {
      case "get", "list", "watch", "head" -> false;
      default -> info.target().filter(target -> target.resource().endsWith("accessreviews")
          || target.resource().equals("tokenreviews")).isEmpty();
    };
  }
}
