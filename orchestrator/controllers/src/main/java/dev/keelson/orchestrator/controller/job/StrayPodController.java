package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes the finalizers of pods whose job is deleted or finished. Otherwise these pods could never be deleted. Runs on
 * ControlLoop workers.
 */
public final class StrayPodController implements Controller {
  private final ApiClient client;
  private final Lister<Job> jobs;
  private final Lister<Pod> pods;
  private final FinalizerRemover finalizer;

  public StrayPodController(ControllerContext context) {
    client = context.client();
    jobs = context.informers().of(Job.TYPE);
    pods = context.informers().of(Pod.TYPE);
    finalizer = new FinalizerRemover(client);
  }

  @Override
  public String name() {
    return "job-stray-pods";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Pod.TYPE, pod -> isStray(pod) ? Stream.of(ObjectKey.of(pod)) : Stream.empty());
    sources.on(Job.TYPE, (before, after) -> {
      if (after.map(Jobs::isFinished).orElse(true)) {
        before.or(() -> after).ifPresent(job ->
            pods.controlledBy(job.uid()).forEach(pod -> sources.enqueue(ObjectKey.of(pod))));
      }
    });
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    pods.get(key).filter(this::isStray).filter(this::isReallyStray).map(JobPod::new).ifPresent(finalizer::release);
    return Outcome.SETTLED;
  }

  /** Whether the pod has the finalizer although its job is missing or finished in the cache. */
  private boolean isStray(Pod pod) {
    if (!new JobPod(pod).isTracked()) {
      return false;
    }
    return pod.controller().isEmpty()
        || OwnerReferences.controllerKey(pod, Job.TYPE).map(key -> isJobGoneOrFinished(pod, jobs.get(key)))
        .orElse(false);
  }

  private static boolean isJobGoneOrFinished(Pod pod, Optional<Job> job) {
    return job.filter(it -> it.uid().equals(OwnerReferences.controllerUid(pod)))
        .map(it -> Jobs.isFinished(it) && !Jobs.isManagedElsewhere(it))
        .orElse(true);
  }

  /** Confirms with the API server, because the job cache may lag behind the pod cache. */
  private boolean isReallyStray(Pod pod) {
    return OwnerReferences.controllerKey(pod, Job.TYPE)
        .map(key -> isJobGoneOrFinished(pod, client.find(Job.TYPE, key)))
        .orElse(true);
  }
}
