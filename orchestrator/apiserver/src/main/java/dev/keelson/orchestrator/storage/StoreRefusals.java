package dev.keelson.orchestrator.storage;

import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import io.grpc.Status;
import java.util.List;

/** Converts the store's errors to {@link Refusal}s for clients. No other class does this. */
public final class StoreRefusals {
  private static final String COMPACTED = "etcdserver: mvcc: required revision has been compacted";
  private static final String FUTURE = "etcdserver: mvcc: required revision is a future revision";
  private static final String TOO_MANY = "etcdserver: too many requests";
  private static final String NO_LEADER = "etcdserver: no leader";
  private static final String STOPPED = "etcdserver: server stopped";

  private static final String ATTACHMENT = "failed to store an attachment: ";

  /** The errors for {@link #maySucceedInPart}. The third is from gRPC, for a message far above the store's limit. */
  private static final List<String> RETRY_SMALLER = List.of("etcdserver: mvcc: database space exceeded",
      "etcdserver: request is too large", "code = RESOURCE_EXHAUSTED", "etcdserver: permission denied", ATTACHMENT);

  /** The prefix of etcd's own error messages. */
  private static final String ETCD_PREFIX = "etcdserver: ";

  private StoreRefusals() {}

  public static boolean isCompacted(Status status) {
    return COMPACTED.equals(status.getDescription());
  }

  public static boolean isFuture(Status status) {
    return FUTURE.equals(status.getDescription());
  }

  /** Whether the store has refused a write for its size, keys or attachments, so that a part may still succeed. */
  public static boolean maySucceedInPart(Refusal refusal) {
    return RETRY_SMALLER.stream().anyMatch(refusal.text()::contains);
  }

  /** Returns the error for a write that was not executed because an attachment could not be prepared. */
  static Refusal attachmentFailed(Refusal cause) {
    return new Refusal(Reason.UNKNOWN, ATTACHMENT + cause.text(), Details.NONE);
  }

  /** Whether trying again may help; the call may nevertheless have been executed. */
  public static boolean isTransient(Status status) {
    String text = String.valueOf(status.getDescription());
    // A connection that breaks during a call is also reported as UNKNOWN.
    boolean broken = status.getCode() == Status.Code.UNKNOWN && !text.startsWith(ETCD_PREFIX);
    return status.getCode() == Status.Code.UNAVAILABLE || broken || text.equals(TOO_MANY);
  }

  /**
   * Returns the refusal for the client. If it is certain that nothing was executed, the client is asked to try again;
   * other errors have etcd's own message and no reason, as in kube-apiserver.
   */
  public static Refusal of(Status status) {
    String text = String.valueOf(status.getDescription());
    if (text.equals(TOO_MANY)) {
      return Refusals.tooManyRequests(text, 1);
    }
    if (text.equals(NO_LEADER) || text.equals(STOPPED)) {
      return new Refusal(Reason.SERVICE_UNAVAILABLE, text, Details.NONE.retryAfter(1));
    }
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      return new Refusal(Reason.TIMEOUT,
          "Timeout: request did not complete within requested timeout - context deadline exceeded", Details.NONE);
    }
    boolean fromEtcd = text.startsWith(ETCD_PREFIX);
    return new Refusal(Reason.UNKNOWN,
        fromEtcd ? text : "rpc error: code = " + status.getCode() + " desc = " + text, Details.NONE);
  }
}
