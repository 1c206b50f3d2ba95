package dev.keelson.orchestrator.operations.diagnosis.finding;

/**
 * The tab of the console that shows most about a finding.
 *
 * @param container empty except for logs
 * @param previous whether to show the logs of the container's previous run
 */
public record ConsoleTab(Ref object, String tab, String container, boolean previous) {
  public static ConsoleTab summary(Ref object) {
    return new ConsoleTab(object, "summary", "", false);
  }

  public static ConsoleTab yaml(Ref object) {
    return new ConsoleTab(object, "yaml", "", false);
  }

  /** Only pods and Services have this tab. */
  public static ConsoleTab why(Ref object) {
    return new ConsoleTab(object, "why", "", false);
  }

  public static ConsoleTab logs(Ref pod, String container, boolean previous) {
    return new ConsoleTab(pod, "logs", container, previous);
  }
}
