package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.status.Remedy;
import java.util.List;

/**
 * Why a pod is in its state. The names of the components are those of the JSON response.
 *
 * @param details sentences that follow the headline
 * @param reasons how many nodes were rejected for each reason
 * @param options alternatives, the smallest change first
 * @param restricted whether nodes and their numbers were left out, for lack of permissions
 */
public record Explanation(State state, String headline, List<String> details, List<Reason> reasons,
    List<Option> options, Matrix matrix, boolean restricted) {
  /** Whether the pod needs a change, needs only time, or needs nothing. */
  public enum State { BLOCKED, WAITING, FINE }

  /** {@code message} is the scheduler's own text, as in the FailedScheduling event. */
  public record Reason(String problem, String message, int nodes) {}

  /** Remedies that together make the pod fit on {@code node}, which is empty if they concern no particular node. */
  public record Option(String node, List<Remedy> remedies) {}

  /** {@code omitted} counts the nodes that are in none of the groups. */
  public record Matrix(List<String> filters, List<Group> groups, int omitted) {
    public static final Matrix NONE = new Matrix(List.of(), List.of(), 0);
  }

  /**
   * Nodes with the same verdict. Without failures, they can run the pod.
   *
   * @param names the first few nodes; the failures have the details of the first, which is closest to fitting
   */
  public record Group(int nodes, List<String> names, List<Failure> failures) {}

  /** One reason for which a filter rejects a node. */
  public record Failure(String filter, String problem, String detail) {}

  /** An explanation that does not involve the filters. */
  public static Explanation of(State state, String headline, List<String> details, List<Remedy> remedies) {
    return new Explanation(state, headline, details, List.of(),
        remedies.isEmpty() ? List.of() : List.of(new Option("", remedies)), Matrix.NONE, false);
  }
}
