package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.Adoption;
import dev.keelson.orchestrator.controller.pods.Expectations;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the pods of jobs, and the jobs of pods. */
final class JobPods {
  private final ApiClient client;
  private final Lister<Job> jobs;
  private final Lister<Pod> pods;
  private final Adoption<Pod> adoption;
  private final Expectations expectations;
  private final JobMemory memory;

  JobPods(ControllerContext context, JobMemory memory) {
    this.client = context.client();
    this.jobs = context.informers().of(Job.TYPE);
    this.pods = context.informers().of(Pod.TYPE);
    this.adoption = new Adoption<>(client, Job.TYPE, Pod.TYPE);
    this.expectations = new Expectations(pods, context.clock());
    this.memory = memory;
  }

  Expectations expectations() {
    return expectations;
  }

  /** Must be called for each added or changed pod, before any key is added to the queue. */
  void observePod(Pod pod) {
    OwnerReferences.controllerKey(pod, Job.TYPE).ifPresent(job -> expectations.observeChild(job, pod));
  }

  /** The pod's controller, or without one the jobs that may adopt it. */
  Stream<ObjectKey> jobsOf(Pod pod) {
    return OwnerReferences.controllerOrAdopters(pod, jobs, JobPods::selector);
  }

  private static LabelSelector selector(Job job) {
    return LabelSelector.of(job.spec().selector());
  }

  JobSnapshot observe(Job job, Instant now) {
    var key = ObjectKey.of(job);
    boolean caughtUp = expectations.areMet(key);
    var own = pods(job);
    return new JobSnapshot(
        Jobs.withStartTime(job, now), own, memory.releasedAmong(key, own), memory.backoff(key), caughtUp, now);
  }

  /**
   * Returns the cached pods if the cache is known to be as new as the job's status, and has all uncounted pods.
   * Otherwise lists them from the API server, because a stale cache could get a pod counted twice.
   */
  private List<JobPod> pods(Job job) {
    var key = ObjectKey.of(job);
    var cached = claimPods(job, pods.controlledBy(job.uid()));
    if ((Jobs.isNew(job) || memory.isCacheFresh(key)) && showsUncounted(job, cached)) {
      return cached;
    }
    var fresh = claimPods(job, listPods(job));
    memory.setCacheFresh(key, isUpToDate(cached, fresh));
    return fresh;
  }

  private static boolean showsUncounted(Job job, List<JobPod> cached) {
    var uids = cached.stream().map(JobPod::uid).collect(Collectors.toSet());
    var uncounted = Uncounted.of(job.status());
    return uids.containsAll(uncounted.succeeded()) && uids.containsAll(uncounted.failed());
  }

  /** Whether the cache has the same pods, in these versions or in later ones. */
  private static boolean isUpToDate(List<JobPod> cached, List<JobPod> fresh) {
    var versions = cached.stream().collect(Collectors.toMap(JobPod::uid, JobPod::version));
    return cached.size() == fresh.size()
        && fresh.stream().allMatch(pod -> versions.getOrDefault(pod.uid(), -1L) >= pod.version());
  }

  private List<Pod> listPods(Job job) {
    var labels = selector(job).toString();
    return client.list(Pod.TYPE, new Selection(job.namespace(), labels, ""));
  }

  private List<JobPod> claimPods(Job job, Collection<Pod> known) {
    var candidates = new ArrayList<>(known);
    candidates.addAll(pods.orphansIn(job.namespace()));
    return adoption.claim(job, selector(job), candidates).stream().map(JobPod::new).toList();
  }
}
