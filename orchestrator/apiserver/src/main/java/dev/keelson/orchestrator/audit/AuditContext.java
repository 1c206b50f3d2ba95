package dev.keelson.orchestrator.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.user.User;

/**
 * Collects the facts of one request for its audit events. It is bound to the thread that serves the request, so that
 * authorization and admission need no parameter for it. This class itself records nothing.
 */
public class AuditContext {
  /** The annotation with the authorizers' decision. */
  public static final String DECISION = "authorization.k8s.io/decision";

  private static final AuditContext NONE = new AuditContext();
  private static final ScopedValue<AuditContext> CURRENT = ScopedValue.newInstance();

  protected AuditContext() {}

  /** The context of the request that this thread serves. */
  public static AuditContext current() {
    return CURRENT.orElse(NONE);
  }

  /** Serves the request on this thread. */
  protected final void bind(Runnable request) {
    ScopedValue.where(CURRENT, this).run(request);
  }

  /** Whether the request is recorded at this level or a higher one; false until the user is known. */
  public boolean records(AuditLevel level) {
    return false;
  }

  /**
   * The user whose credentials the request has. Only the first call counts.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 500 if the request must not be served without an audit event
   */
  public void authenticated(User user) {}

  /** The constraint is the verb that allowed a constrained impersonation, and otherwise empty. */
  public void impersonated(User user, String constraint) {}

  /** The authorizers' decision about the request itself. */
  public final void authorized(boolean allowed, String reason) {
    annotate(DECISION, allowed ? "allow" : "forbid");
    annotate("authorization.k8s.io/reason", reason);
  }

  /** Adds an annotation. The first value of a key is kept. */
  public void annotate(String key, String value) {}

  /** The decoded body of the request. The caller may change it afterwards. */
  public void requestObject(JsonNode object) {}

  /** The body of the response, before {@link #responding}. */
  public void responseObject(JsonNode object) {}

  /** The response has a body that is too large to be recorded. */
  public void responseTooLarge() {}

  /** Serving the request has thrown an exception that is no refusal. */
  public void failed(Throwable unexpected) {}

  /**
   * The response is about to be sent. Only the first call counts. Any thread.
   *
   * @param whole false if the body follows piece by piece
   */
  public void responding(int code, boolean whole) {}

  /** The end of a body that went piece by piece is about to be sent. */
  public void responseEnding() {}
}
