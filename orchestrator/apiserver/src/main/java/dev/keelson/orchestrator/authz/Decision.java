package dev.keelson.orchestrator.authz;

/**
 * The decision of an authorizer. If it neither allows nor denies, the next authorizer decides; a request that none
 * allows is rejected. Only webhooks deny or fail.
 *
 * @param reason the explanation for audit events and access reviews; may be empty
 * @param error why the authorizer could not evaluate the request; usually empty
 */
public record Decision(boolean isAllowed, boolean isDenied, String reason, String error) {
  private static final Decision NO_OPINION = noOpinion("");

  public static Decision allow(String reason) {
    return new Decision(true, false, reason, "");
  }

  public static Decision deny(String reason) {
    return new Decision(false, true, reason, "");
  }

  public static Decision noOpinion() {
    return NO_OPINION;
  }

  public static Decision noOpinion(String reason) {
    return new Decision(false, false, reason, "");
  }

  public Decision withError(String text) {
    return new Decision(isAllowed, isDenied, reason, text);
  }
}
