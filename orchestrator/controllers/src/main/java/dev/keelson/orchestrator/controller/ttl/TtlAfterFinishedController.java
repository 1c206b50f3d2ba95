package dev.keelson.orchestrator.controller.ttl;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.batch.v1.Job;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/** Deletes finished jobs with their pods after {@code ttlSecondsAfterFinished}. Runs on ControlLoop workers. */
public final class TtlAfterFinishedController implements Controller {
  private final ApiClient client;
  private final Lister<Job> jobs;
  private final InstantSource clock;

  public TtlAfterFinishedController(ControllerContext context) {
    client = context.client();
    jobs = context.informers().of(Job.TYPE);
    clock = context.clock();
  }

  @Override
  public String name() {
    return "ttl-after-finished";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Job.TYPE);
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var left = jobs.get(key).flatMap(this::timeLeft);
    if (left.isEmpty()) {
      return Outcome.SETTLED;
    }
    return left.get().isPositive() ? Outcome.checkAgainAfter(left.get()) : expire(key);
  }

  private Optional<Duration> timeLeft(Job job) {
    return Expiry.of(job).map(end -> Duration.between(clock.instant(), end));
  }

  /** Reads the job again, because its TTL may have been extended, and a deletion cannot be undone. */
  private Outcome expire(ObjectKey key) {
    try {
      var job = client.get(Job.TYPE, key);
      var left = timeLeft(job);
      if (left.isEmpty() || left.get().isPositive()) {
        return left.map(Outcome::checkAgainAfter).orElse(Outcome.SETTLED);
      }
      client.delete(Job.TYPE, key, Deletion.foreground().ifUid(job.uid()).ifVersion(job.metadata().resourceVersion()));
      return Outcome.SETTLED;
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.NOT_FOUND) {
        return Outcome.SETTLED;
      }
      throw refusal;
    }
  }
}
