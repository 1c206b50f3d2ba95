package dev.keelson.store.watch;

/**
 * Where a watcher stands relative to the hub's revision.
 *
 * <pre>
 *   Current    --Missed--->  CatchingUp        its stream refused, or the commits never came through the hub
 *   CatchingUp --Read----->  CatchingUp | Current | Waiting
 *   Waiting    --Reached-->  Current | CatchingUp
 *   any        --Gone----->  Ended             cancelled, compacted, or its stream closed
 * </pre>
 */
sealed interface WatcherState {
  /** Has everything up to the hub's revision. */
  record Current() implements WatcherState {}

  /** Needs the events starting at {@code from}, which is at or below the hub's revision. */
  record CatchingUp(long from) implements WatcherState {}

  /** Wants nothing below {@code from}, which is beyond the hub's next revision. */
  record Waiting(long from) implements WatcherState {}

  /** Gets nothing more. */
  record Ended() implements WatcherState {}

  sealed interface Transition {
    record Missed(long from) implements Transition {}

    /** It took everything below {@code next}. */
    record Read(long next, long revision) implements Transition {}

    record Reached(long revision) implements Transition {}

    record Gone() implements Transition {}
  }

  /** Returns the state of a watcher that needs {@code from} next while the hub is at {@code revision}. */
  static WatcherState of(long from, long revision) {
    if (from <= revision) {
      return new CatchingUp(from);
    }
    return from == revision + 1 ? new Current() : new Waiting(from);
  }

  default WatcherState after(Transition transition) {
    return switch (transition) {
      case Transition.Gone _ -> new Ended();
      case Transition.Missed(var from) when this instanceof Current -> new CatchingUp(from);
      case Transition.Read(var next, var revision) when this instanceof CatchingUp -> of(next, revision);
      case Transition.Reached(var revision) when this instanceof Waiting(var from) -> of(from, revision);
      case Transition.Missed _, Transition.Read _, Transition.Reached _ ->
          throw new AssertionError(transition + " cannot happen to a watcher that is " + this);
    };
  }
}
