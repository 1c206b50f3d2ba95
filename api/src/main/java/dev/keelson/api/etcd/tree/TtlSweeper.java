package dev.keelson.api.etcd.tree;

import dev.keelson.base.time.Time;
import dev.keelson.base.time.WallTime;
import dev.keelson.raft.LeadershipListener;
import dev.keelson.raft.Replica;
import dev.keelson.store.Tree;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.loop.Loop;
import dev.keelson.store.v2.TreeCommand;
import dev.keelson.store.v2.TreeReply;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Proposes to remove expired v2 nodes while this member leads, by its own clock. All methods return immediately; any
 * thread may call them. The loop owns the state, except for the two atomic fields, which decide whether to wake it.
 *
 * <p>It sleeps until the first node expires, so it costs nothing while there is none, or on other members. It removes a
 * limited number of nodes at a time. If more have expired, it continues immediately, but other commands can be executed
 * in between.
 */
public final class TtlSweeper implements LeadershipListener {
  private static final long NEVER = Long.MAX_VALUE;

  private final Loop loop;
  private final Time time;
  private final WallTime clock;
  private final Tree tree;
  private final Replica replica;
  private final Duration timeout;
  private final AtomicBoolean leads = new AtomicBoolean();

  /** The first expiration that the loop knows, while this member leads. */
  private final AtomicLong nextNanos = new AtomicLong(NEVER);

  private Loop.Timer timer = Loop.Timer.NONE;
  private long sweptNanos;
  private boolean sweeping;

  /** {@code time} is the clock by which {@code loop} runs. */
  public TtlSweeper(Loop loop, Time time, WallTime clock, Tree tree, Replica replica, Duration timeout) {
    this.loop = loop;
    this.time = time;
    this.clock = clock;
    this.tree = tree;
    this.replica = replica;
    this.timeout = timeout;
    this.sweptNanos = time.monotonicNanos() - Limits.SWEEP_PAUSE.toNanos();
  }

  @Override
  public void elected(long term) {
    leads.set(true); // before reading the tree, so that either the read or ends() sees a concurrent change
    loop.post(() -> scheduleIfEarlier(tree.firstExpiration().orElse(NEVER)));
  }

  @Override
  public void leadershipLost() {
    leads.set(false);
    loop.post(() -> {
      timer.cancel();
      nextNanos.set(NEVER);
    });
  }

  /** Notes that a node got an expiration time. Called on the applying thread. */
  public void onExpirationSet(OptionalLong expirationNanos) {
    if (expirationNanos.isPresent() && leads.get() && expirationNanos.getAsLong() < nextNanos.get()) {
      loop.post(() -> scheduleIfEarlier(expirationNanos.getAsLong()));
    }
  }

  private void scheduleIfEarlier(long expirationNanos) {
    if (leads.get() && expirationNanos < nextNanos.get()) {
      nextNanos.set(expirationNanos);
      setTimer();
    }
  }

  private void setTimer() {
    timer.cancel();
    if (nextNanos.get() == NEVER || sweeping) {
      return;
    }
    long untilEndNanos = Math.max(0, nextNanos.get() - clock.unixNanos());
    long untilSweepNanos = sweptNanos + Limits.SWEEP_PAUSE.toNanos() - time.monotonicNanos();
    long waitNanos = Math.max(untilSweepNanos, Math.min(untilEndNanos, Limits.CLOCK_CHECK_PAUSE.toNanos()));
    timer = loop.after(Duration.ofNanos(Math.max(0, waitNanos)), this::check);
  }

  private void check() {
    if (nextNanos.get() > clock.unixNanos()) {
      setTimer();
    } else {
      sweep();
    }
  }

  private void sweep() {
    sweeping = true;
    // Expirations that are set after the sweep was applied arrive here; earlier ones are in its reply.
    nextNanos.set(NEVER);
    long cutoffNanos = clock.unixNanos();
    var sync = new TreeCommand.Sync(cutoffNanos, Limits.SWEPT_NODES_MAX);
    var _ = replica.propose(new Command.Tree(sync), timeout)
        .whenComplete((reply, _) -> loop.post(() -> onSwept(cutoffNanos, reply)));
  }

  private void onSwept(long cutoffNanos, @Nullable Reply reply) {
    sweeping = false;
    sweptNanos = time.monotonicNanos();
    if (!leads.get()) {
      return;
    }
    nextNanos.accumulateAndGet(nextExpiration(reply), Math::min);
    if (reply != null && nextNanos.get() <= cutoffNanos) {
      sweep();
    } else {
      setTimer();
    }
  }

  private long nextExpiration(@Nullable Reply reply) {
    var first = reply instanceof Reply.Tree(long _, TreeReply.Swept swept)
        ? swept.nextExpiration()
        : tree.firstExpiration();
    return first.orElse(NEVER);
  }
}
