package dev.keelson.orchestrator.authz;

/**
 * The decision of an authorizer. Where one neither allows nor denies, the next is asked, and a request that none allows
 * is refused. Only webhooks deny or fail.
 *
 * @param reason for audits and reviews; may be empty
 * @param error why the authorizer could not evaluate the request; usually empty
 */
public record Decision(boolean isAllowed, boolean isDenied, String reason, String error) {
  private static final Decision SILENT = noOpinion("");

  public static Decision allow(String reason) {
    return new Decision(true, false, reason, "");
  }

  public static Decision deny(String reason) {
    return new Decision(false, true, reason, "");
  }

  public static Decision noOpinion() {
    return SILENT;
  }

  public static Decision noOpinion(String reason) {
    return new Decision(false, false, reason, "");
  }

  public Decision withError(String text) {
    return new Decision(isAllowed, isDenied, reason, text);
  }
}
