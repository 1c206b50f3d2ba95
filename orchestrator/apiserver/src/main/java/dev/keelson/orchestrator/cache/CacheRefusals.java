package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.util.List;

/** The errors for requests at a revision that is not available, with kube-apiserver's messages. */
final class CacheRefusals {
  private static final Cause TOO_LARGE = new Cause("ResourceVersionTooLarge", "Too large resource version", "");

  private CacheRefusals() {}

  static Refusal tooLarge(long requested, long current) {
    return new Refusal(Reason.TIMEOUT,
        "Timeout: Too large resource version: %d, current: %d".formatted(requested, current),
        Details.causes(List.of(TOO_LARGE)).retryAfter(1));
  }

  /**
   * Rejects a watch from a revision that the store does not have, as after a restore. kube-apiserver waits silently for
   * that revision; 410 is the response after which every client lists again.
   */
  static Refusal watchTooNew(long requested, long current) {
    return new Refusal(Reason.EXPIRED, "Too large resource version: %d, current: %d".formatted(requested, current),
        Details.causes(List.of(TOO_LARGE)));
  }

  static Refusal restored() {
    return Refusals.expired("the store was restored to an earlier state; list again");
  }

  /** Rejects a list at a revision that is no longer available. */
  static Refusal listTooOld() {
    return Refusals.expired("The resourceVersion for the provided list is too old.");
  }

  /** Rejects an expired continue token. The new {@code token} continues the list at the current revision. */
  static Refusal continueTooOld(String token) {
    return Refusals.expired("The provided continue parameter is too old to display a consistent list result. You can"
        + " start a new list without the continue parameter, or use the continue token in this response to retrieve"
        + " the remainder of the results. Continuing with the provided token results in an inconsistent list - objects"
        + " that were created, modified, or deleted between the time the first chunk was returned and now may show up"
        + " in the list.").withContinueToken(token);
  }

  static Refusal watchTooOld(long requested, long oldest) {
    return Refusals.expired("too old resource version: %d (%d)".formatted(requested, oldest));
  }

  /** Rejects a request that arrives before the cache's initial list is complete. */
  static Refusal notReady() {
    return Refusals.tooManyRequests("storage is (re)initializing", 1);
  }

  static Refusal badToken(String why) {
    return Refusals.badRequest("invalid continue token: " + why);
  }
}
