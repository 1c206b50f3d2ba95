package dev.keelson.orchestrator.controller.cron;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.orchestrator.value.Trees;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The controller of CronJobs: creates a job at each scheduled time, and deletes old ones. */
public final class CronJobController implements Controller {
  private final ApiClient client;
  private final EventRecorder events;
  private final InstantSource clock;
  private final Indexer cronJobs;
  private final Indexer jobs;

  public CronJobController(ControllerContext context) {
    client = context.client();
    events = context.events();
    clock = context.clock();
    cronJobs = context.informers().of(ResourceTypes.CRON_JOBS);
    jobs = context.informers().of(ResourceTypes.JOBS);
  }

  @Override
  public String name() {
    return "cronjob";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.CRON_JOBS);
    sources.on(ResourceTypes.JOBS, job -> OwnerReferences.controllerName(job, "batch", "CronJob").stream()
        .map(name -> new ObjectKey(Metadata.namespace(job), name)));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var cached = cronJobs.get(key);
    return cached.isEmpty() ? Outcome.SETTLED : pass(new CronJob(cached.get()));
  }

  private Outcome pass(CronJob cached) {
    var now = clock.instant();
    var cachedJobs = jobs.controlledBy(Metadata.uid(cached.object())).stream().map(ChildJob::new).toList();
    var cronJob = refreshed(cached, cachedJobs, now);
    boolean excludesOthers = cronJob.concurrency() != CronJob.Concurrency.ALLOW;
    var children = excludesOthers && mayStart(cronJob, cachedJobs, now) ? listed(cronJob) : cachedJobs;
    var activeJobs = ActiveJobs.of(cronJob, children, lost(cronJob, children));
    var plan = CronPlan.of(cronJob, activeJobs, now);
    Stream.of(activeJobs.notices(), plan.notices()).flatMap(List::stream).forEach(cronEvent -> recordEvent(cronJob,
        cronEvent));
    var active = new ArrayList<>(activeJobs.active());
    plan.replaced().forEach(reference -> {
      delete(cronJob, reference.path("name").asText(), reference.path("uid").asText());
      active.remove(reference);
    });
    plan.start().map(time -> start(cronJob, time)).ifPresent(active::add);
    write(cronJob, activeJobs, active, plan.start().or(plan::begun));
    History.surplus(cronJob, children).forEach(job -> delete(cronJob, job.name(), job.uid()));
    return plan.again().map(Outcome::checkAgainAfter).orElse(Outcome.SETTLED);
  }

  /**
   * Reads the cron job from the API server in the two cases in which an outdated cache would do harm: before a job is
   * started while the cached status is incomplete, and when an unknown job is running.
   */
  private CronJob refreshed(CronJob cached, List<ChildJob> cachedJobs, Instant now) {
    boolean matters = !ActiveJobs.unexpected(cached, cachedJobs).isEmpty() || mayStart(cached, cachedJobs, now);
    return matters ? new CronJob(client.get(ResourceTypes.CRON_JOBS, ObjectKey.of(cached.object()))) : cached;
  }

  /** Whether a job can be started now if no other jobs are running than the known ones. */
  private static boolean mayStart(CronJob cronJob, List<ChildJob> cachedJobs, Instant now) {
    var unobserved = uids(ActiveJobs.missing(cronJob, cachedJobs).stream());
    return CronPlan.of(cronJob, ActiveJobs.of(cronJob, cachedJobs, unobserved), now).start().isPresent();
  }

  private static Set<String> uids(Stream<JsonNode> references) {
    return references.map(reference -> reference.path("uid").asText()).collect(Collectors.toSet());
  }

  /**
   * Reads the jobs from the API server. A running job may be missing in the cache and in the status, if the previous
   * leader created it and could not record it.
   */
  private List<ChildJob> listed(CronJob cronJob) {
    return client.list(ResourceTypes.JOBS, Selection.of(Metadata.namespace(cronJob.object()))).items().stream()
        .filter(job -> isOwn(cronJob, job))
        .map(ChildJob::new)
        .toList();
  }

  /** Active jobs that are really gone: the cache of jobs may be behind. */
  private Set<String> lost(CronJob cronJob, List<ChildJob> children) {
    return uids(ActiveJobs.missing(cronJob, children).stream().filter(reference -> !isThere(cronJob, reference)));
  }

  private boolean isThere(CronJob cronJob, JsonNode reference) {
    return fetch(cronJob, reference.path("name").asText())
        .map(job -> Metadata.uid(job).equals(reference.path("uid").asText()))
        .orElse(false);
  }

  private Optional<ObjectNode> fetch(CronJob cronJob, String name) {
    return client.find(ResourceTypes.JOBS, new ObjectKey(Metadata.namespace(cronJob.object()), name));
  }

  private void delete(CronJob cronJob, String name, String uid) {
    var key = new ObjectKey(Metadata.namespace(cronJob.object()), name);
    try {
      if (client.deleteIfThere(ResourceTypes.JOBS, key, Deletion.background().ifUid(uid))) {
        recordEvent(cronJob, CronEvent.normal("SuccessfulDelete", "Deleted job " + name));
      }
    } catch (Refusal refusal) {
      recordEvent(cronJob, CronEvent.warning("FailedDelete", "Deleted job: " + refusal.text()));
      throw refusal;
    }
  }

  /** A reference to the job for that time, made now or by a pass that could not write it down. */
  private JsonNode start(CronJob cronJob, Instant time) {
    var job = JobCreation.job(cronJob, time);
    try {
      var created = client.create(ResourceTypes.JOBS, Metadata.namespace(job), job);
      recordEvent(cronJob, CronEvent.normal("SuccessfulCreate", "Created job " + Metadata.name(created)));
      return JobCreation.reference(created);
    } catch (Refusal refusal) {
      var known = refusal.reason() == Reason.ALREADY_EXISTS
          ? fetch(cronJob, Metadata.name(job)).filter(it -> isOwn(cronJob, it))
          : Optional.<ObjectNode>empty();
      if (known.isEmpty()) {
        recordEvent(cronJob, CronEvent.warning("FailedCreate", "Error creating job: " + refusal.text()));
        throw refusal;
      }
      return JobCreation.reference(known.get());
    }
  }

  private static boolean isOwn(CronJob cronJob, ObjectNode job) {
    return OwnerReferences.controllerUid(job).equals(Metadata.uid(cronJob.object()));
  }

  private void write(CronJob cronJob, ActiveJobs activeJobs, List<JsonNode> active, Optional<Instant> started) {
    var status = cronJob.object().path("status") instanceof ObjectNode known
        ? known.deepCopy() : JsonNodeFactory.instance.objectNode();
    status.remove("active");
    active.forEach(reference -> status.withArrayProperty("active").add(reference.deepCopy()));
    started.ifPresent(time -> status.put("lastScheduleTime", Times.seconds(time)));
    activeJobs.lastSuccessfulTime().ifPresent(time -> status.put("lastSuccessfulTime", Times.seconds(time)));
    if (!Trees.same(status, cronJob.object().path("status"))) {
      write(cronJob.object(), status);
    }
  }

  /** A started job must not be lost because a label has changed meanwhile, so only the status has to be unchanged. */
  private void write(ObjectNode read, ObjectNode status) {
    var changed = read.deepCopy();
    changed.set("status", status);
    try {
      client.updateStatus(ResourceTypes.CRON_JOBS, changed);
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.CONFLICT) {
        throw refusal;
      }
      var latest = client.get(ResourceTypes.CRON_JOBS, ObjectKey.of(read));
      if (!Metadata.uid(latest).equals(Metadata.uid(read)) || !Trees.same(latest.path("status"), read.path("status"))) {
        throw refusal;
      }
      write(latest, status);
    }
  }

  private void recordEvent(CronJob cronJob, CronEvent cronEvent) {
    events.record(cronJob.object(), cronEvent.type(), cronEvent.reason(), cronEvent.message());
  }
}
