package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.http.HttpCall;

/** Authenticates and authorizes requests, on the request's thread. */
public interface Gate {
  /**
   * Returns the user, after impersonation.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 401, or 403 if impersonation is not allowed
   */
  User authenticate(HttpCall call, RequestInfo info);

  /** Whether the caches that {@link #authenticate} reads are known to be recent. */
  boolean isCurrent();

  /**
   * Blocks a request that needs the store until the RBAC caches are current enough for {@link #authorize}.
   *
   * @param wasCurrent {@link #isCurrent} before the request was authenticated
   * @throws dev.keelson.orchestrator.status.Refusal the store's error, or as the other methods do
   */
  void catchUp(ApiCall call, boolean wasCurrent);

  /**
   * Checks that the user may make this request.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 403
   */
  void authorize(User user, HttpCall call, RequestInfo info);
}
