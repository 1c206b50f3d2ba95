package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.pods.SlowStart;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.JobStatus;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Writes the status of a job in order: first the uids of terminated pods, then the removal of their finalizers, then
 * the counts. The controller's workers share one instance.
 */
final class JobStatusWriter {
  private final ApiClient client;
  private final EventRecorder events;
  private final FinalizerRemover finalizer;
  private final JobMemory memory;
  private final SlowStart slowStart;

  JobStatusWriter(ApiClient client, EventRecorder events, FinalizerRemover finalizer, JobMemory memory,
      SlowStart slowStart) {
    this.slowStart = slowStart;
    this.client = client;
    this.events = events;
    this.finalizer = finalizer;
    this.memory = memory;
  }

  /**
   * Writes the results of a pass.
   *
   * @param cached the job at the start of the pass, whose resourceVersion is the precondition of the first write
   * @return the error, if a pod could not be released
   */
  Optional<RuntimeException> writeAndRelease(Job cached, JobStatusDraft draft, JobBackoff backoff) {
    var key = ObjectKey.of(cached);
    var job = write(cached, draft.status());
    memory.backoff(key, backoff);
    var released = ConcurrentHashMap.<String>newKeySet();
    var failure = release(key, draft, released);
    draft.countAsReleased(released);
    var result = failure.isPresent() ? Optional.<JobResult>empty() : draft.putFinalCondition();
    var last = write(job, draft.status());
    result.ifPresent(it -> recordEvent(last, it));
    return failure;
  }

  private Optional<RuntimeException> release(ObjectKey key, JobStatusDraft draft, Set<String> released) {
    return slowStart.run(draft.releasable().stream().<Runnable>map(pod -> () -> {
      finalizer.release(pod);
      memory.recordReleased(key, pod.uid());
      released.add(pod.uid());
    }).toList()).failure();
  }

  private Job write(Job job, JobStatus status) {
    if (job.status().sameAs(status)) {
      return job;
    }
    var written = client.updateStatus(Job.TYPE, job.copy().setStatus(status.copy()));
    memory.recordWrite(written);
    if (Jobs.isNew(job)) {
      // This is the first write of the status: any other one would have changed the version.
      memory.setCacheFresh(ObjectKey.of(job), true);
    }
    return written;
  }

  private void recordEvent(Job job, JobResult result) {
    if (result.isFailure()) {
      events.record(job, EventType.WARNING, result.reason(), result.message());
      return;
    }
    var completions = job.spec().completions();
    if (completions.isPresent() && job.status().succeeded() > completions.getAsInt()) {
      events.record(job, EventType.WARNING, "TooManySucceededPods",
          "Too many succeeded pods running after completion count reached");
    }
    events.record(job, EventType.NORMAL, "Completed", "Job completed");
  }
}
