package dev.keelson.orchestrator.program;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.election.Candidate;
import dev.keelson.orchestrator.client.election.Election;
import dev.keelson.orchestrator.client.election.ElectionTimes;
import dev.keelson.orchestrator.client.election.Takeover;
import dev.keelson.orchestrator.client.event.EventSource;
import dev.keelson.orchestrator.client.event.EventWriter;
import dev.keelson.orchestrator.client.informer.InformerPool;
import dev.keelson.orchestrator.metrics.SchedulerMetrics;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.LiveScheduler;
import dev.keelson.orchestrator.scheduler.profile.SchedulerConfiguration;
import dev.keelson.serving.lifecycle.Closer;
import java.time.InstantSource;
import java.util.random.RandomGenerator;

/** Runs the scheduler while this process is the leader. */
final class SchedulerRunner {
  static final ObjectKey LEASE = new ObjectKey("kube-system", "kube-scheduler");

  private final ApiClient client;
  private final InformerPool informers;
  private final SchedulerConfiguration configuration;
  private final InstantSource clock;
  private final RandomGenerator.SplittableGenerator random;
  private final SchedulerMetrics metrics;

  SchedulerRunner(ApiClient client, InformerPool informers, SchedulerConfiguration configuration, InstantSource clock,
      RandomGenerator.SplittableGenerator random, SchedulerMetrics metrics) {
    this.client = client;
    this.informers = informers;
    this.configuration = configuration;
    this.clock = clock;
    this.random = random;
    this.metrics = metrics;
  }

  /** Takes part in the leader election; pods are scheduled while this process leads. */
  AutoCloseable elect(String identity, Takeover takeover) {
    var candidate = new Candidate(LEASE, identity, ElectionTimes.DEFAULT, takeover);
    return Election.start(client, candidate, clock, () -> run(takeover.guard(client)));
  }

  /** Starts the scheduler without a leader election. */
  AutoCloseable run() {
    return run(client);
  }

  private AutoCloseable run(ApiClient writer) {
    var closer = new Closer();
    var followed = closer.add(informers.open());
    var events = closer.add(EventWriter.start(writer, clock)).recorder(new EventSource("default-scheduler", ""));
    var dependencies = new LiveScheduler.Dependencies(writer, events, clock, random.split(), metrics);
    closer.add(LiveScheduler.start(dependencies, followed, configuration));
    return closer;
  }
}
