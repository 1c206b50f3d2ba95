package dev.keelson.orchestrator.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.user.User;

/**
 * Collects the facts of one request for its audit events. It is bound to the thread that serves the request, so that
 * authorization and admission need no parameter for it. This base class records nothing; it is used when auditing is
 * off.
 */
public class AuditContext {
  public static final String DECISION = "authorization.k8s.io/decision";

  private static final AuditContext NONE = new AuditContext();
  private static final ScopedValue<AuditContext> CURRENT = ScopedValue.newInstance();

  protected AuditContext() {}

  /** Returns the context of the request that this thread serves. */
  public static AuditContext current() {
    return CURRENT.orElse(NONE);
  }

  /** Runs the request on this thread, with this context as the current one. */
  protected final void bind(Runnable request) {
    ScopedValue.where(CURRENT, this).run(request);
  }

  /** Whether the request is recorded at this level or a higher one; false until the user is known. */
  public boolean records(AuditLevel level) {
    return false;
  }

  /**
   * Records the user whose credentials the request has. Only the first call counts.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 500 if the request must not be served without an audit event
   */
  public void authenticated(User user) {}

  /** Records the impersonated user. The constraint is the verb that allowed a constrained impersonation, or empty. */
  public void impersonated(User user, String constraint) {}

  /** Records the authorizers' decision about the request itself. */
  public final void authorized(boolean allowed, String reason) {
    annotate(DECISION, allowed ? "allow" : "forbid");
    annotate("authorization.k8s.io/reason", reason);
  }

  /** Adds an annotation. The first value of a key is kept. */
  public void annotate(String key, String value) {}

  /** Records the decoded body of the request. The caller may change it afterwards. */
  public void requestObject(JsonNode object) {}

  /** Records the body of the response. Must be called before {@link #responding}. */
  public void responseObject(JsonNode object) {}

  /** Notes that the response body is too large to be recorded. */
  public void responseTooLarge() {}

  /** Notes that serving the request has thrown an exception other than a Refusal. */
  public void failed(Throwable unexpected) {}

  /**
   * Notes that the response is about to be sent. Only the first call counts. Any thread may call it.
   *
   * @param whole false if the body is streamed
   */
  public void responding(int code, boolean whole) {}

  /** Notes that a streamed response is about to end. */
  public void responseEnding() {}
}
