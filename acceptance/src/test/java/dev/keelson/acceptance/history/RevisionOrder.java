package dev.keelson.acceptance.history;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Do the revisions in the answers give an order of the calls on one register that explains them all, and in which
 * none comes before one that had ended when it began? That is what an etcd promises: more than that there is some
 * such order, which {@link Linearizability} has to search for, and it is known at once.
 */
final class RevisionOrder {
  /** What the register held from this write on, and the calls that belong between it and the next. */
  private record Stretch(String value, @Nullable Operation write, List<Operation> others) {}

  private final TreeMap<Long, Stretch> stretches = new TreeMap<>();
  private final List<Operation> history;
  private final Map<String, Operation> unseen = new HashMap<>();

  private RevisionOrder(List<Operation> history) {
    this.history = history;
    stretches.put(0L, new Stretch(Operation.NOTHING, null, new ArrayList<>()));
  }

  /** What contradicts the order; empty when all is well. */
  static Optional<String> contradiction(List<Operation> history) {
    var order = new RevisionOrder(history);
    return order.placeWrites().or(order::placeOthers).or(order::checkTimes);
  }

  private Optional<String> placeWrites() {
    for (var call : history) {
      var written = call.written();
      if (written.isEmpty()) {
        continue;
      }
      if (!call.outcomeIsKnown()) {
        unseen.put(written.get(), call);
      } else if (stretches.put(call.revision(), new Stretch(written.get(), call, new ArrayList<>())) != null) {
        return Optional.of("a revision was given twice: " + call);
      }
    }
    // Whoever reads what an unknown write has written says at which revision it came to pass.
    for (var call : history) {
      if (call.kind() instanceof Operation.Kind.Read(var seen)) {
        var write = unseen.remove(seen);
        if (write != null && stretches.put(call.revision(), new Stretch(seen, write, new ArrayList<>())) != null) {
          return Optional.of("a revision was given twice: " + write + ", " + call);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<String> placeOthers() {
    for (var call : history) {
      var stretch = stretches.floorEntry(call.revision()).getValue();
      switch (call.kind()) {
        case Operation.Kind.Read(var seen) -> {
          if (!stretch.value().equals(seen) || !stretches.containsKey(call.revision())) {
            return Optional.of(call + " saw what was never there; it held " + stretch.value());
          }
          stretch.others().add(call);
        }
        case Operation.Kind.Swap(var expected, var _, var swapped) when swapped.isPresent() -> {
          var before = swapped.get() ? stretches.lowerEntry(call.revision()).getValue() : stretch;
          boolean fits = swapped.get() == before.value().equals(expected);
          if (!fits && !(swapped.get() ? mayHaveWritten(expected, call) : mayHaveChanged(call))) {
            return Optional.of(call + " found " + before.value());
          }
          if (!swapped.get()) {
            stretch.others().add(call);
          }
        }
        case Operation.Kind.Swap _, Operation.Kind.Write _ -> { }
      }
    }
    return Optional.empty();
  }

  /** A swap that found what a write of unknown outcome has written says that it came to pass, but not when. */
  private boolean mayHaveWritten(String found, Operation swap) {
    var write = unseen.get(found);
    return write != null && write.beganAtNanos() < swap.endedAtNanos();
  }

  /** By a write of unknown outcome that nobody has read. */
  private boolean mayHaveChanged(Operation refused) {
    return unseen.values().stream().anyMatch(write -> write.beganAtNanos() < refused.endedAtNanos());
  }

  private Optional<String> checkTimes() {
    Operation latest = null;
    for (var stretch : stretches.values()) {
      var calls = new ArrayList<Operation>();
      if (stretch.write() != null) {
        calls.add(stretch.write());
      }
      stretch.others().stream().sorted(Comparator.comparingLong(Operation::beganAtNanos)).forEach(calls::add);
      for (var call : calls) {
        if (latest != null && call.endedAtNanos() < latest.beganAtNanos()) {
          return Optional.of(call + " had ended before this began, which its revision puts first: " + latest);
        }
        latest = latest == null || call.beganAtNanos() > latest.beganAtNanos() ? call : latest;
      }
    }
    return Optional.empty();
  }
}
