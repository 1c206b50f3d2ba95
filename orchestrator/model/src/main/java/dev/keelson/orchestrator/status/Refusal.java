package dev.keelson.orchestrator.status;

import java.util.Optional;

/** An API error, which the client receives as a Status. This is a normal result, so it has no stack trace. */
public final class Refusal extends RuntimeException {
  /** The reason of core's NamespaceTerminatingCause. */
  public static final String NAMESPACE_TERMINATING = "NamespaceTerminating";

  private final transient Reason reason;
  private final transient int code;
  private final transient Optional<Details> details;
  private final transient String continueToken;

  /**
   * @param details empty for errors that Kubernetes sends without details
   */
  public Refusal(Reason reason, int code, String message, Optional<Details> details) {
    this(reason, code, message, details, "");
  }

  private Refusal(Reason reason, int code, String message, Optional<Details> details, String continueToken) {
    super(message, null, false, false);
    this.reason = reason;
    this.code = code;
    this.details = details;
    this.continueToken = continueToken;
  }

  public Refusal(Reason reason, String message, Details details) {
    this(reason, reason.code(), message, Optional.of(details));
  }

  public Refusal(Reason reason, String message) {
    this(reason, reason.code(), message, Optional.empty());
  }

  public Refusal withContinueToken(String token) {
    return new Refusal(reason, code, text(), details, token);
  }

  /** Returns the Status's {@code metadata.continue}; empty if there is none. */
  public String continueToken() {
    return continueToken;
  }

  /** Whether the store has refused a write for lack of space. As in Kubernetes, only the message says so. */
  public boolean isStoreFull() {
    return text().contains("etcdserver: mvcc: database space exceeded");
  }

  public Reason reason() {
    return reason;
  }

  public int code() {
    return code;
  }

  public Optional<Details> details() {
    return details;
  }

  /** Whether the whole resource was not found: it is not served, or not in this version. */
  public boolean isUnknownResource() {
    return reason == Reason.NOT_FOUND && details.map(each -> each.name().isEmpty()).orElse(true);
  }

  /** Whether a creation failed because the namespace is being deleted, so that retrying cannot help. */
  public boolean isNamespaceTerminating() {
    return details.stream().flatMap(each -> each.causes().stream())
        .anyMatch(cause -> cause.reason().equals(NAMESPACE_TERMINATING));
  }

  /** Returns the message, which is never null. */
  public String text() {
    return String.valueOf(getMessage());
  }
}
