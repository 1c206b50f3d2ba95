package dev.keelson.orchestrator.program.controllers;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.election.Candidate;
import dev.keelson.orchestrator.client.election.Election;
import dev.keelson.orchestrator.client.election.ElectionTimes;
import dev.keelson.orchestrator.client.election.Takeover;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.controller.ControlLoop;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.metrics.WorkMetrics;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.program.controllers.ControllerRoster.Entry;
import dev.keelson.serving.lifecycle.Closer;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** Runs the controllers while this process is the leader. */
public final class Controllers {
  public static final ObjectKey LEASE = new ObjectKey("kube-system", "kube-controller-manager");

  private final Accounts accounts;
  private final InformerPool informers;
  private final ControllerRoster roster;
  private final InstantSource clock;
  private final RandomGenerator.SplittableGenerator random;
  private final WorkMetrics metrics;

  /** The users as which controllers act. */
  public interface Accounts {
    /** The program itself: it may read everything. */
    ApiClient program();

    /** A service account of kube-system. */
    ApiClient account(String name);
  }

  public Controllers(Accounts accounts, InformerPool informers, ControllerRoster roster, InstantSource clock,
      RandomGenerator.SplittableGenerator random, WorkMetrics metrics) {
    this.accounts = accounts;
    this.informers = informers;
    this.roster = roster;
    this.clock = clock;
    this.random = random;
    this.metrics = metrics;
  }

  /** Takes part in the leader election; controllers run while this process leads. */
  public AutoCloseable elect(String identity, Takeover takeover) {
    var candidate = new Candidate(LEASE, identity, ElectionTimes.DEFAULT, takeover);
    return Election.start(accounts.program(), candidate, clock, () -> run(takeover));
  }

  /** Starts the controllers without a leader election. If one cannot start, none keeps running. */
  public AutoCloseable run() {
    return run(Takeover.onExpiry());
  }

  private AutoCloseable run(Takeover takeover) {
    var closer = new Closer();
    try {
      start(closer, takeover);
      return closer;
    } catch (RuntimeException broken) {
      // The election retries soon, and would then run the controllers that have started a second time.
      closer.close();
      throw broken;
    }
  }

  private void start(Closer closer, Takeover takeover) {
    var events = closer.add(EventWriter.start(takeover.guard(accounts.program()), clock));
    for (var entry : roster.enabled()) {
      boolean itself = entry.account().equals(Entry.PROGRAM);
      var client = takeover.guard(itself ? accounts.program() : accounts.account(entry.account()));
      var source = new EventSource(entry.source(), "");
      // Each controller waits only for its own informers: another's may never sync, if a conversion webhook is gone.
      var followed = closer.add(informers.open());
      var context = new ControllerContext(client, followed, events.recorder(source), clock, random.split());
      closer.add(ControlLoop.start(entry.make().apply(context), followed, clock, metrics));
    }
  }
}
