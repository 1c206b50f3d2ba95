package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.controller.pods.Templates;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.EnvVar;
import dev.keelson.orchestrator.types.core.v1.Pod;

/** Creates the pods of a job: with the tracking finalizer, and with their completion index if the job is indexed. */
final class JobPodFactory {
  private static final String VARIABLE = "JOB_COMPLETION_INDEX";

  /** The API server truncates generateName to this length before it appends five characters. */
  private static final int PREFIX_CHARACTERS_MAX = 58;

  private JobPodFactory() {}

  static Pod pod(Job job, JobPlan.Creation creation) {
    var pod = Templates.pod(job.spec().template(), job);
    addFinalizer(pod);
    creation.index().ifPresent(index -> applyIndex(pod, job, index));
    if (job.spec().backoffLimitPerIndex().isPresent()) {
      countFailures(pod, job, creation);
    }
    return pod;
  }

  private static void addFinalizer(Pod pod) {
    var finalizers = pod.editMetadata().editFinalizers();
    if (!finalizers.contains(JobPod.FINALIZER)) {
      finalizers.add(JobPod.FINALIZER);
    }
  }

  private static void applyIndex(Pod pod, Job job, int index) {
    var metadata = pod.editMetadata();
    var text = Integer.toString(index);
    metadata.editAnnotations().put(JobPod.INDEX, text);
    metadata.editLabels().put(JobPod.INDEX, text);
    var suffix = "-" + index + "-";
    var name = job.name();
    int kept = Math.min(name.length(), PREFIX_CHARACTERS_MAX - suffix.length());
    metadata.setGenerateName(name.substring(0, kept) + suffix);
    var spec = pod.editSpec().setHostname(name + "-" + index);
    spec.initContainers().forEach(JobPodFactory::addIndex);
    spec.containers().forEach(JobPodFactory::addIndex);
  }

  private static void addIndex(Container container) {
    if (container.env().find(VARIABLE).isEmpty()) {
      var variable = EnvVar.empty().setName(VARIABLE);
      variable.editValueFrom().editFieldRef().setFieldPath("metadata.labels['%s']".formatted(JobPod.INDEX));
      container.editEnv().add(variable);
    }
  }

  /** Annotates the pod with the failure counts of its index, including the pod that it replaces. */
  private static void countFailures(Pod pod, Job job, JobPlan.Creation creation) {
    int counted = 0;
    int ignored = 0;
    if (creation.replaced().isPresent()) {
      var failed = creation.replaced().get();
      boolean counts = FailurePolicy.of(job).counts(failed.object());
      counted = failed.earlierFailures() + (counts ? 1 : 0);
      ignored = failed.earlierIgnoredFailures() + (counts ? 0 : 1);
    }
    var annotations = pod.editMetadata().editAnnotations();
    annotations.put(JobPod.INDEX_FAILURES, Integer.toString(counted));
    if (ignored > 0) {
      annotations.put(JobPod.IGNORED_FAILURES, Integer.toString(ignored));
    }
  }
}
