package dev.keelson.orchestrator.operations.diagnosis.finding;

/**
 * The tab of the console that shows most about a finding.
 *
 * @param container empty except for logs
 * @param previous whether to show the logs of the container's previous run
 */
public record Look(Ref object, String tab, String container, boolean previous) {
  public static Look summary(Ref object) {
    return new Look(object, "summary", "", false);
  }

  public static Look yaml(Ref object) {
    return new Look(object, "yaml", "", false);
  }

  /** Only pods and Services have this tab. */
  public static Look why(Ref object) {
    return new Look(object, "why", "", false);
  }

  public static Look logs(Ref pod, String container, boolean previous) {
    return new Look(pod, "logs", container, previous);
  }
}
