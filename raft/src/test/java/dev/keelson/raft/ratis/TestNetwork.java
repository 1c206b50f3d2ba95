package dev.keelson.raft.ratis;

import dev.keelson.raft.wire.PeerListener;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** Loses every message from or to members that are cut off. Connections stay up: the worst kind of partition. */
final class TestNetwork implements PeerListener.Admission {
  private final AtomicReference<Set<Long>> cutOff = new AtomicReference<>(Set.of());
  private volatile BooleanSupplier condition = () -> true;

  void cut(long... members) {
    cutWhile(() -> true, members);
  }

  /** The condition is checked for each message when it arrives. */
  void cutWhile(BooleanSupplier condition, long... members) {
    this.condition = condition;
    cutOff.set(Arrays.stream(members).boxed().collect(Collectors.toSet()));
  }

  void heal() {
    cutOff.set(Set.of());
  }

  @Override
  public boolean admits(long from, long to) {
    Set<Long> cut = cutOff.get();
    return (!cut.contains(from) && !cut.contains(to)) || !condition.getAsBoolean();
  }
}
