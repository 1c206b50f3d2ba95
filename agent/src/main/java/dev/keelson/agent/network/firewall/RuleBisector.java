package dev.keelson.agent.network.firewall;

import dev.keelson.agent.linux.tool.ToolFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds by bisection the objects whose rules the kernel refuses. A transaction fails as a whole, and its error does not
 * say which object caused it. Each search has its own instance, on the caller's thread.
 */
public final class RuleBisector<K> {
  private final Trial<K> trial;
  private final Map<K, String> causes = new LinkedHashMap<>();

  /** Checks rules without applying them. */
  public interface Trial<K> {
    /** Throws if the rules of these objects, with the rules that always exist, cannot be written. */
    void run(List<K> objects) throws ToolFailure, InterruptedException;
  }

  private RuleBisector(Trial<K> trial) {
    this.trial = trial;
  }

  /**
   * Returns the objects to leave out, each with its error.
   *
   * @param objects the candidates; if the rules of two fail only together, the later one is left out
   * @throws ToolFailure if even the rules without any object fail, so that no object is to blame
   */
  public static <K> Map<K, String> find(List<K> objects, Trial<K> trial) throws ToolFailure, InterruptedException {
    trial.run(List.of());
    var bisector = new RuleBisector<>(trial);
    // Small trials first: most rules that fail do so on their own.
    var rest = bisector.accepted(List.of(), objects, false);
    bisector.accepted(List.of(), rest, true);
    return bisector.causes;
  }

  /** Returns the candidates whose rules pass with those of {@code base} and, if {@code together}, with each other. */
  private List<K> accepted(List<K> base, List<K> candidates, boolean together)
      throws ToolFailure, InterruptedException {
    if (candidates.isEmpty() || failure(joined(base, candidates)).isEmpty()) {
      return candidates;
    }
    if (candidates.size() == 1) {
      // A transient failure, such as a lack of memory, must not be blamed on an object.
      trial.run(base);
      var cause = failure(joined(base, candidates));
      cause.ifPresent(text -> causes.put(candidates.getFirst(), text));
      return cause.isPresent() ? List.of() : candidates;
    }
    int middle = candidates.size() / 2;
    var first = accepted(base, candidates.subList(0, middle), together);
    return joined(first,
        accepted(together ? joined(base, first) : base, candidates.subList(middle, candidates.size()), together));
  }

  private Optional<String> failure(List<K> objects) throws InterruptedException {
    try {
      trial.run(objects);
      return Optional.empty();
    } catch (ToolFailure | RuntimeException failed) {
      return Optional.of(Objects.requireNonNullElse(failed.getMessage(), failed.toString()));
    }
  }

  private List<K> joined(List<K> first, List<K> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
