package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.PodWriter;
import dev.keelson.orchestrator.controller.pods.SlowStart;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.batch.v1.Job;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates and deletes pods as a {@link JobPlan} says, and records expectations for them. Thread-safe. */
final class JobActions {
  private final PodWriter pods;
  private final FinalizerRemover finalizer;
  private final Expectations expectations;
  private final JobMemory memory;
  private final SlowStart slowStart;

  JobActions(PodWriter pods, FinalizerRemover finalizer, Expectations expectations, JobMemory memory,
      SlowStart slowStart) {
    this.slowStart = slowStart;
    this.pods = pods;
    this.finalizer = finalizer;
    this.expectations = expectations;
    this.memory = memory;
  }

  PlanProgress execute(Job job, JobPlan plan) {
    var key = ObjectKey.of(job);
    if (!plan.deletions().isEmpty()) {
      return delete(key, job, plan);
    }
    var creations = plan.creations().stream().<Runnable>map(creation -> () ->
        expectations.expectCreation(key, pods.create(JobPodFactory.pod(job, creation), job))).toList();
    var result = slowStart.run(creations);
    return new PlanProgress(result.successes(), 0, 0, result.failure());
  }

  private PlanProgress delete(ObjectKey key, Job job, JobPlan plan) {
    var ready = new AtomicInteger();
    var deletions = plan.deletions().stream().<Runnable>map(pod -> () -> {
      if (plan.ending().isEmpty()) {
        release(key, pod);
      }
      pods.delete(pod.object(), job);
      expectations.expectDeletion(key, pod.object());
      ready.addAndGet(pod.isReady() ? 1 : 0);
    }).toList();
    var result = slowStart.run(deletions);
    return new PlanProgress(0, result.successes(), ready.get(), result.failure());
  }

  /** A superfluous pod is not a failure, and must not be counted. */
  private void release(ObjectKey key, JobPod pod) {
    if (pod.isTracked()) {
      finalizer.release(pod);
      memory.recordReleased(key, pod.uid());
    }
  }
}
