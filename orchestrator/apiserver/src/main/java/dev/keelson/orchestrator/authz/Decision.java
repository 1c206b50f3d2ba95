package dev.keelson.orchestrator.authz;

/**
 * The decision of an authorizer. None of them denies: where one does not allow, the next is asked, and a request that
 * none allows is refused.
 *
 * @param reason for audits and reviews; may be empty
 */
public record Decision(boolean isAllowed, String reason) {
  private static final Decision SILENT = new Decision(false, "");

  public static Decision allow(String reason) {
    return new Decision(true, reason);
  }

  public static Decision noOpinion() {
    return SILENT;
  }

  public static Decision noOpinion(String reason) {
    return new Decision(false, reason);
  }
}
