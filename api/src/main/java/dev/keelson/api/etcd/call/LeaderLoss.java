package dev.keelson.api.etcd.call;

import dev.keelson.store.loop.Loop;
import io.grpc.Metadata;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Ends streams that require a leader ({@code hasleader: true}) when several checks in a row find none, as etcd's
 * {@code monitorLeader} does. It only checks while there are such streams. The loop owns the state, and any thread may
 * call the methods.
 */
public final class LeaderLoss {
  private final Loop loop;
  private final BooleanSupplier leaderKnown;
  private final Duration electionTimeout;
  private final Set<Runnable> streams = new LinkedHashSet<>();
  private Loop.Timer next = Loop.Timer.NONE;
  private int checksWithoutLeader;

  public LeaderLoss(Loop loop, BooleanSupplier leaderKnown, Duration electionTimeout) {
    this.loop = loop;
    this.leaderKnown = leaderKnown;
    this.electionTimeout = electionTimeout;
  }

  /** Calls {@code ended} on the loop when the leader is lost, if the stream's headers ask for it. */
  public void add(Metadata headers, Runnable ended) {
    if (LeaderRequired.isRequested(headers)) {
      loop.post(() -> {
        streams.add(ended);
        if (streams.size() == 1) {
          checksWithoutLeader = 0;
          next = loop.after(electionTimeout, this::check);
        }
      });
    }
  }

  public void remove(Runnable ended) {
    loop.post(() -> {
      streams.remove(ended);
      if (streams.isEmpty()) {
        next.cancel();
      }
    });
  }

  private void check() {
    checksWithoutLeader = leaderKnown.getAsBoolean() ? 0 : checksWithoutLeader + 1;
    if (checksWithoutLeader >= Limits.CHECKS_WITHOUT_LEADER_MAX) {
      List.copyOf(streams).forEach(Runnable::run);
      streams.clear();
      return;
    }
    next = loop.after(electionTimeout, this::check);
  }
}
