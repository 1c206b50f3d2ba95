package dev.keelson.orchestrator.operations.volume;

import dev.keelson.base.worker.WorkerBuilder;
import dev.keelson.serving.lifecycle.Closer;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs informers and workers during each term in which this server leads. Its worker owns the fields. */
final class LeaderTerm {
  private static final Duration LEADER_CHECK = Duration.ofSeconds(1);

  private final Consumer<Closer> starter;
  private final Closer term = new Closer();
  private boolean inTerm;

  private LeaderTerm(Consumer<Closer> starter) {
    this.starter = starter;
  }

  /** @param starter adds what it starts to the closer, which is closed at the end of the term */
  static AutoCloseable start(WorkerBuilder worker, BooleanSupplier leads, Consumer<Closer> starter) {
    var terms = new LeaderTerm(starter);
    return worker.onlyWhile(leads, LEADER_CHECK).cleanUp(terms::end).repeat(LEADER_CHECK, terms::begin)::cancel;
  }

  private void begin() {
    if (!inTerm) {
      term.close(); // An earlier attempt may have failed half-way.
      starter.accept(term);
      inTerm = true;
    }
  }

  private void end() {
    inTerm = false;
    term.close();
  }
}
