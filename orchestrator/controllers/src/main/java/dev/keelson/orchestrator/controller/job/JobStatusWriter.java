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
  private final Finalizer finalizer;
  private final JobMemory memory;
  private final SlowStart slowStart;

  JobStatusWriter(ApiClient client, EventRecorder events, Finalizer finalizer, JobMemory memory, SlowStart slowStart) {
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
  Optional<RuntimeException> close(Job cached, JobStatusDraft draft, JobBackoff backoff) {
    var key = ObjectKey.of(cached);
    var job = write(cached, draft.status());
    memory.backoff(key, backoff);
    var released = ConcurrentHashMap.<String>newKeySet();
    var failure = release(key, draft, released);
    draft.released(released);
    var ending = failure.isPresent() ? Optional.<Ending>empty() : draft.declare();
    var last = write(job, draft.status());
    ending.ifPresent(it -> recordEvent(last, it));
    return failure;
  }

  private Optional<RuntimeException> release(ObjectKey key, JobStatusDraft draft, Set<String> released) {
    return slowStart.run(draft.releasable().stream().<Runnable>map(pod -> () -> {
      finalizer.release(pod);
      memory.released(key, pod.uid());
      released.add(pod.uid());
    }).toList()).failure();
  }

  private Job write(Job job, JobStatus status) {
    if (job.status().sameAs(status)) {
      return job;
    }
    var written = client.updateStatus(Job.TYPE, job.copy().setStatus(status.copy()));
    memory.wrote(written);
    if (Jobs.isNew(job)) {
      // This is the first write of the status: any other one would have changed the version.
      memory.trust(ObjectKey.of(job), true);
    }
    return written;
  }

  private void recordEvent(Job job, Ending ending) {
    if (ending.isFailure()) {
      events.record(job, EventType.WARNING, ending.reason(), ending.message());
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
