package dev.keelson.orchestrator.admission;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the admission plugins in Kubernetes' recommended order, on the request's thread. Immutable. */
public final class Admission {
  /** Admits every request unchanged. */
  public static final Admission NONE = new Admission(List.of(), List.of());

  private final List<Mutator> mutators;
  private final List<Checker> checkers;

  public Admission(List<Mutator> mutators, List<Checker> checkers) {
    this.mutators = List.copyOf(mutators);
    this.checkers = List.copyOf(checkers);
  }

  /** Runs the mutating plugins, which may change the object in place. */
  public void mutate(Review review) {
    var passes = new ArrayList<Mutator.FirstPass>(mutators.size());
    boolean reinvokes = false;
    for (var mutator : mutators) {
      passes.add(mutator.firstPass(review));
      reinvokes |= passes.getLast().reinvokes();
    }
    if (reinvokes) {
      passes.forEach(pass -> pass.second().run());
    }
  }

  /** Runs the validating plugins. */
  public void check(Review review) {
    checkers.forEach(plugin -> plugin.check(review));
  }

  /** Adds plugins that cannot be disabled, before all others. */
  public Admission prepend(Mutator mutator, Checker checker) {
    return new Admission(Stream.concat(Stream.of(mutator), mutators.stream()).toList(),
        Stream.concat(Stream.of(checker), checkers.stream()).toList());
  }

  /** Adds a plugin that cannot be disabled, after all others. */
  public Admission append(Checker checker) {
    var all = new ArrayList<>(checkers);
    all.add(checker);
    return new Admission(mutators, all);
  }
}
