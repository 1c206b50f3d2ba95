package dev.keelson.orchestrator.flow;

import dev.keelson.orchestrator.user.Names;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Slows down a busy client while other clients use the server.
 *
 * <p>Seats cannot keep latency low: a few requests at a time already saturate the processors and the store's log, and
 * all other requests queue behind them. So a client that keeps several requests outstanding for long is limited to a
 * few concurrency slots ("lanes"), and a lane stays idle for a while after each request. A client that is alone is
 * never paced. Thread-safe.
 */
public final class Pacer {
  /** A client is busy when it has used this much request time, beyond one request at a time. */
  static final long BUSY_NANOS = Duration.ofSeconds(10).toNanos();

  /** The maximum charge for one request, and the most by which usage can exceed {@link #BUSY_NANOS}. */
  private static final long CHARGE_MAX_NANOS = Duration.ofSeconds(1).toNanos();

  /** Each MiB of a list counts like a further request, so that one loop of large lists is busy too. */
  private static final int WEIGHT_MAX = 4;

  /** How long another client counts as active. Exceeds the 10 s between node heartbeats in a small cluster. */
  static final long ACTIVE_NANOS = Duration.ofSeconds(15).toNanos();

  /** A read uses the CPU throughout. A write takes only one lane, because it mostly waits for the disk. */
  static final int LANES_PER_READ = 4;

  /** A lane stays idle this many times as long as its request took. */
  static final int IDLE_FACTOR = 2;

  /** A lane is free after this time at the latest: its request may be waiting for a webhook that calls back. */
  static final long HOLD_NANOS = Duration.ofMillis(10).toNanos();
  private static final long HOLD_NANOS_PER_BYTE = 20;
  private static final long HOLD_MAX_NANOS = Duration.ofSeconds(2).toNanos();

  static final int WAITING_MAX = 1_000;

  /** Beyond this, the client that has been silent longest is forgotten. */
  private static final int CLIENTS_MAX = 4_096;

  private final FlowClock time;
  private final int lanes;
  private final SequencedMap<Client, Account> accounts = new LinkedHashMap<>(16, 0.75f, true);
  private long lastQuietRequest = -ACTIVE_NANOS;
  private long lastNodeRequest = -ACTIVE_NANOS;
  private long paced;
  private long rejected;

  /** The schema separates a client's heartbeats from its other requests. */
  private record Client(String user, String schema, int origin) {}

  private static final class Account {
    final ArrayDeque<PacedTicket> waiting = new ArrayDeque<>(0);
    long usage;
    long updated;
    boolean busy;
    long busySince;
    int lanesTaken;

    void charge(long nanos, long now) {
      usage = Math.min(BUSY_NANOS + CHARGE_MAX_NANOS, Math.max(0, usage - (now - updated)) + nanos);
      updated = now;
      if (!busy) {
        busySince = now;
      }
      // Long requests are charged at long intervals, in which a busy client must not appear to have calmed down.
      busy = usage > (busy ? BUSY_NANOS - HOLD_MAX_NANOS : BUSY_NANOS);
    }
  }

  public Pacer(int processors, FlowClock time) {
    this.time = time;
    this.lanes = LANES_PER_READ * Math.max(1, processors / 2);
  }

  /** Admits, queues or rejects a request. {@code origin} distinguishes the programs that share a user. */
  public synchronized Ticket enter(FlowRequest work, int origin) {
    if (work.info().isHealthCheck()) {
      return Ticket.FREE; // A delay could get the server restarted, and a load balancer is no reason to pace others.
    }
    long now = time.nanos();
    var account = accounts.computeIfAbsent(
        new Client(work.user().name(), work.flow().schema(), origin), _ -> new Account());
    if (accounts.size() > CLIENTS_MAX) {
      accounts.pollFirstEntry();
    }
    account.charge(0, now);
    if (!account.busy) {
      recordQuiet(work, now);
    }
    var turn = new PacedTicket(account, work, now);
    if (account.waiting.size() >= WAITING_MAX) {
      reject(turn, Verdict.QUEUE_FULL);
    } else {
      account.waiting.add(turn);
      advance(account, now);
    }
    return turn;
  }

  /** Records a request of a client that is never paced itself, so that busy clients are paced in its favour. */
  public synchronized void recordUnpaced(FlowRequest work) {
    if (!work.info().isHealthCheck()) {
      recordQuiet(work, time.nanos());
    }
  }

  private void recordQuiet(FlowRequest work, long now) {
    lastQuietRequest = now;
    if (work.user().isIn(Names.NODES)) {
      lastNodeRequest = now;
    }
  }

  /** Other clients count if active since this one became busy. Nodes count even before, since they always return. */
  private boolean isPaced(Account account, long now) {
    return account.busy && (now - lastNodeRequest < ACTIVE_NANOS
        || (lastQuietRequest > account.busySince && now - lastQuietRequest < ACTIVE_NANOS));
  }

  private void advance(Account account, long now) {
    while (!account.waiting.isEmpty()) {
      var turn = account.waiting.getFirst();
      int needed = !isPaced(account, now) ? 0 : turn.work.isWrite() ? 1 : LANES_PER_READ;
      // A short timeout must not reject a request that need not wait.
      if (now >= turn.work.deadline() && now > turn.arrived) {
        reject(account.waiting.removeFirst(), Verdict.TIME_OUT);
      } else if (account.lanesTaken + needed <= lanes) {
        account.waiting.removeFirst().start(needed, now);
      } else {
        return;
      }
    }
  }

  private void reject(PacedTicket turn, Verdict why) {
    rejected++;
    turn.verdict.complete(why);
  }

  synchronized long pacedRequests() {
    return paced;
  }

  synchronized long rejectedRequests() {
    return rejected;
  }

  /** Returns one row per paced client: its user, its schema, and the number of its waiting requests. */
  synchronized List<List<Object>> pacedClients() {
    long now = time.nanos();
    var rows = new ArrayList<List<Object>>();
    accounts.forEach((client, account) -> {
      account.charge(0, now);
      if (isPaced(account, now)) {
        rows.add(List.of(client.user(), client.schema(), account.waiting.size()));
      }
    });
    return rows;
  }

  /** Guarded by the pacer's lock. */
  private final class PacedTicket implements Ticket {
    private final CompletableFuture<Verdict> verdict = new CompletableFuture<>();
    private final Account account;
    private final FlowRequest work;
    private final long arrived;
    private Runnable cancelExpiry = () -> { };
    private long started;
    private int held;
    private boolean closed;

    PacedTicket(Account account, FlowRequest work, long now) {
      this.account = account;
      this.work = work;
      this.arrived = now;
    }

    void start(int needed, long now) {
      started = now;
      held = needed;
      account.lanesTaken += needed;
      if (needed > 0) {
        paced++;
        cancelExpiry = time.after(holdNanos(), this::release);
      }
      verdict.complete(Verdict.ADMITTED);
    }

    private long holdNanos() {
      return Math.min(HOLD_MAX_NANOS, HOLD_NANOS + work.bytes() * HOLD_NANOS_PER_BYTE);
    }

    private void release() {
      synchronized (Pacer.this) {
        account.lanesTaken -= held;
        held = 0;
        advance(account, time.nanos());
      }
    }

    @Override
    public CompletableFuture<Verdict> verdict() {
      return verdict;
    }

    @Override
    public void cancel() {
      synchronized (Pacer.this) {
        if (!verdict.isDone()) {
          account.waiting.remove(this);
          reject(this, Verdict.CANCELLED);
        }
      }
    }

    @Override
    public void close() {
      synchronized (Pacer.this) {
        if (closed) {
          return;
        }
        closed = true;
        cancel();
        long now = time.nanos();
        long weight = Math.min(WEIGHT_MAX, 1 + (work.bytes() >> 20));
        account.charge(Math.min(CHARGE_MAX_NANOS, now - arrived) * weight, now);
        long idleNanos = (now - started) * IDLE_FACTOR;
        if (held > 0 && now + idleNanos < started + holdNanos()) {
          cancelExpiry.run();
          var _ = time.after(idleNanos, this::release);
        }
      }
    }
  }
}
