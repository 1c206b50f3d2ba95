package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.PodWriter;
import dev.keelson.orchestrator.controller.pods.SlowStart;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs a Job's pods until enough have succeeded, or too many have failed. Runs on ControlLoop workers. */
public final class JobController implements Controller {
  private final Lister<Job> jobs;
  private final EventRecorder events;
  private final InstantSource clock;
  private final JobMemory memory = new JobMemory();
  private final JobPods pods;
  private final JobActions jobActions;
  private final JobStatusWriter jobStatusWriter;

  public JobController(ControllerContext context) {
    jobs = context.informers().of(Job.TYPE);
    events = context.events();
    clock = context.clock();
    pods = new JobPods(context, memory);
    var finalizer = new FinalizerRemover(context.client());
    var slowStart = new SlowStart(context.threads());
    jobActions = new JobActions(
        new PodWriter(context.client(), events), finalizer, pods.expectations(), memory, slowStart);
    jobStatusWriter = new JobStatusWriter(context.client(), events, finalizer, memory, slowStart);
  }

  @Override
  public String name() {
    return "job";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(Job.TYPE);
    sources.on(Pod.TYPE, (before, after) -> {
      after.ifPresent(pods::observePod);
      Stream.of(before, after).flatMap(Optional::stream).flatMap(pods::jobsOf).distinct().forEach(sources::enqueue);
    });
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var cached = jobs.get(key);
    if (cached.isEmpty() || Jobs.isFinished(cached.get())) {
      memory.forget(key);
      pods.expectations().forget(key);
      return Outcome.SETTLED;
    }
    // Use the last write if the cache lags behind: a stale version of a finished job would create pods again.
    var job = memory.newest(cached.get());
    return Jobs.isFinished(job) || Jobs.isManagedElsewhere(job) ? Outcome.SETTLED : syncJob(job);
  }

  private Outcome syncJob(Job job) {
    var observed = pods.observe(job, clock.instant());
    var tally = Tally.of(observed);
    var plan = JobPlan.of(observed, tally);
    var work = jobActions.execute(observed.job(), plan);
    var result = finalResult(observed, tally, plan, work);
    var draft = new JobStatusDraft(observed, tally, result, work);
    var suspension = plan.managed() && result.isEmpty()
        ? Suspension.write(draft.status(), Jobs.isSuspended(job), observed.now())
        : Optional.<Suspension>empty();
    var unreleased = jobStatusWriter.writeAndRelease(job, draft, tally.backoff());
    suspension.ifPresent(change -> recordEvent(job, change));
    return outcome(observed, plan, work.failure().filter(failure -> !PodWriter.isTerminatingNamespace(failure))
        .or(() -> unreleased));
  }

  /** Returns the job's result, but only when no pod is active and the cache shows all earlier writes. */
  private static Optional<JobResult> finalResult(JobSnapshot observed, Tally tally, JobPlan plan, PlanProgress work) {
    int active = tally.active().size() + work.created() - work.deleted();
    if (active > 0 || !observed.caughtUp()) {
      return Optional.empty();
    }
    return plan.ending().or(() -> tally.hasEnoughSuccesses(observed.job()) ? Optional.of(JobResult.completed())
        : Optional.empty());
  }

  private void recordEvent(Job job, Suspension change) {
    events.record(job, EventType.NORMAL, change.reason(), change.message());
  }

  private Outcome outcome(JobSnapshot observed, JobPlan plan, Optional<RuntimeException> failure) {
    if (failure.isPresent()) {
      return new Outcome.RetryWithBackoff(failure.get());
    }
    var deadline = Jobs.deadline(observed.job()).map(end -> until(end, observed.now()));
    var expectationsTimeout = observed.caughtUp() ? Optional.<Duration>empty()
        : Optional.of(pods.expectations().timeLeft(ObjectKey.of(observed.job())));
    return Stream.of(deadline, plan.pause(), expectationsTimeout).flatMap(Optional::stream)
        .min(Duration::compareTo)
        .map(Outcome::checkAgainAfter)
        .orElse(Outcome.SETTLED);
  }

  private static Duration until(Instant end, Instant now) {
    var left = Duration.between(now, end);
    return left.isNegative() ? Duration.ZERO : left;
  }
}
