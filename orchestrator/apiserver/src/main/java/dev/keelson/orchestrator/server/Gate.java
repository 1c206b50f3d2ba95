package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;

/** Decides whether a request is accepted. */
public interface Gate {
  /**
   * Returns the user, after impersonation.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 401, or 403 if impersonation is not allowed
   */
  User authenticate(HttpCall call, RequestInfo info);

  /**
   * Returns when the user may do this.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 403
   */
  void authorize(User user, HttpCall call, RequestInfo info);
}
