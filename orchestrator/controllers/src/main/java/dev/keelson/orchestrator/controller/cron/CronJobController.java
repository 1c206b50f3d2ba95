package dev.keelson.orchestrator.controller.cron;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.batch.v1.ConcurrencyPolicy;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.CronJobStatus;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates a CronJob's job at each scheduled time, and deletes old jobs. Runs on ControlLoop workers. */
public final class CronJobController implements Controller {
  private final ApiClient client;
  private final EventRecorder events;
  private final InstantSource clock;
  private final Lister<CronJob> cronJobs;
  private final Lister<Job> jobs;

  public CronJobController(ControllerContext context) {
    client = context.client();
    events = context.events();
    clock = context.clock();
    cronJobs = context.informers().of(CronJob.TYPE);
    jobs = context.informers().of(Job.TYPE);
  }

  @Override
  public String name() {
    return "cronjob";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(CronJob.TYPE);
    sources.on(Job.TYPE, job -> OwnerReferences.controllerKey(job, CronJob.TYPE).stream());
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var cached = cronJobs.get(key);
    return cached.isEmpty() ? Outcome.SETTLED : syncCronJob(cached.get());
  }

  private Outcome syncCronJob(CronJob cached) {
    var now = clock.instant();
    var cachedJobs = jobs.controlledBy(cached.uid());
    var cronJob = rereadIfNeeded(cached, cachedJobs, now);
    var policy = cronJob.spec().concurrencyPolicy();
    boolean excludesOthers = policy == ConcurrencyPolicy.FORBID || policy == ConcurrencyPolicy.REPLACE;
    var children = excludesOthers && mayStart(cronJob, cachedJobs, now) ? listJobs(cronJob) : cachedJobs;
    var activeJobs = ActiveJobs.of(cronJob, children, lostJobUids(cronJob, children));
    var plan = CronPlan.of(cronJob, activeJobs, now);
    Stream.of(activeJobs.notices(), plan.notices()).flatMap(List::stream).forEach(cronEvent -> recordEvent(cronJob,
        cronEvent));
    var active = new ArrayList<>(activeJobs.active());
    plan.replaced().forEach(reference -> {
      delete(cronJob, reference.name(), reference.uid());
      active.remove(reference);
    });
    plan.start().map(time -> start(cronJob, time)).ifPresent(active::add);
    writeStatus(cronJob, activeJobs, active, plan.start().or(plan::begun));
    JobHistory.surplus(cronJob, children).forEach(job -> delete(cronJob, job.name(), job.uid()));
    return plan.again().map(Outcome::checkAgainAfter).orElse(Outcome.SETTLED);
  }

  /**
   * Reads the cron job from the API server in the two cases in which an outdated cache would do harm: before a job is
   * started while the cached status is incomplete, and when an unknown job is running.
   */
  private CronJob rereadIfNeeded(CronJob cached, List<Job> cachedJobs, Instant now) {
    boolean matters = !ActiveJobs.unexpected(cached, cachedJobs).isEmpty() || mayStart(cached, cachedJobs, now);
    return matters ? client.get(CronJob.TYPE, ObjectKey.of(cached)) : cached;
  }

  /** Whether a job is due now, assuming that only the cached jobs are running. */
  private static boolean mayStart(CronJob cronJob, List<Job> cachedJobs, Instant now) {
    var unobserved = uids(ActiveJobs.missing(cronJob, cachedJobs).stream());
    return CronPlan.of(cronJob, ActiveJobs.of(cronJob, cachedJobs, unobserved), now).start().isPresent();
  }

  private static Set<String> uids(Stream<ObjectReference> references) {
    return references.map(ObjectReference::uid).collect(Collectors.toSet());
  }

  /**
   * Reads the jobs from the API server. A running job may be missing in the cache and in the status, if the previous
   * leader created it and could not record it.
   */
  private List<Job> listJobs(CronJob cronJob) {
    return client.list(Job.TYPE, Selection.of(cronJob.namespace())).stream()
        .filter(job -> isOwn(cronJob, job))
        .toList();
  }

  /** Returns the UIDs of active jobs that the API server confirms as deleted; the cache may be stale. */
  private Set<String> lostJobUids(CronJob cronJob, List<Job> children) {
    return uids(ActiveJobs.missing(cronJob, children).stream().filter(reference -> !exists(cronJob, reference)));
  }

  private boolean exists(CronJob cronJob, ObjectReference reference) {
    return fetch(cronJob, reference.name())
        .map(job -> job.uid().equals(reference.uid()))
        .orElse(false);
  }

  private Optional<Job> fetch(CronJob cronJob, String name) {
    return client.find(Job.TYPE, new ObjectKey(cronJob.namespace(), name));
  }

  private void delete(CronJob cronJob, String name, String uid) {
    var key = new ObjectKey(cronJob.namespace(), name);
    try {
      if (client.deleteIfExists(Job.TYPE, key, Deletion.background().ifUid(uid))) {
        recordEvent(cronJob, CronEvent.normal("SuccessfulDelete", "Deleted job " + name));
      }
    } catch (Refusal refusal) {
      recordEvent(cronJob, CronEvent.warning("FailedDelete", "Deleted job: " + refusal.text()));
      throw refusal;
    }
  }

  /** Creates the job for that time, or finds it if an earlier pass created it but failed to record it. */
  private ObjectReference start(CronJob cronJob, Instant time) {
    var job = JobCreation.job(cronJob, time);
    try {
      var created = client.create(Job.TYPE, job.namespace(), job);
      recordEvent(cronJob, CronEvent.normal("SuccessfulCreate", "Created job " + created.name()));
      return JobCreation.reference(created);
    } catch (Refusal refusal) {
      var known = refusal.reason() == Reason.ALREADY_EXISTS
          ? fetch(cronJob, job.name()).filter(it -> isOwn(cronJob, it))
          : Optional.<Job>empty();
      if (known.isEmpty()) {
        recordEvent(cronJob, CronEvent.warning("FailedCreate", "Error creating job: " + refusal.text()));
        throw refusal;
      }
      return JobCreation.reference(known.get());
    }
  }

  private static boolean isOwn(CronJob cronJob, Job job) {
    return OwnerReferences.controllerUid(job).equals(cronJob.uid());
  }

  private void writeStatus(CronJob cronJob, ActiveJobs activeJobs, List<ObjectReference> active,
      Optional<Instant> started) {
    var status = cronJob.status().copy().setActive(active.stream().map(ObjectReference::copy).toList()).omitEmpty();
    started.ifPresent(status::setLastScheduleTime);
    activeJobs.lastSuccessfulTime().ifPresent(status::setLastSuccessfulTime);
    if (!status.sameAs(cronJob.status())) {
      writeStatus(cronJob, status);
    }
  }

  /** Writes the status. Retries a conflict unless the status changed, so that a label edit loses no started job. */
  private void writeStatus(CronJob read, CronJobStatus status) {
    try {
      client.updateStatus(CronJob.TYPE, read.copy().setStatus(status));
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.CONFLICT) {
        throw refusal;
      }
      var latest = client.get(CronJob.TYPE, ObjectKey.of(read));
      if (!latest.uid().equals(read.uid()) || !latest.status().sameAs(read.status())) {
        throw refusal;
      }
      writeStatus(latest, status);
    }
  }

  private void recordEvent(CronJob cronJob, CronEvent cronEvent) {
    events.record(cronJob, cronEvent.type(), cronEvent.reason(), cronEvent.message());
  }
}
