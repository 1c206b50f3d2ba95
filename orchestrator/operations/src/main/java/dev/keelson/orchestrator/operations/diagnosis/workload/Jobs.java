package dev.keelson.orchestrator.operations.diagnosis.workload;

import dev.keelson.orchestrator.operations.diagnosis.finding.ConsoleTab;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.JobCondition;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds Jobs and CronJobs that fail or cannot create pods. */
final class Jobs {
  /** Longer than the longest delay between two attempts of a Job. */
  private static final Duration RETRY_DELAY_MAX = Duration.ofMinutes(11);

  private Jobs() {}

  static boolean concerns(Job job) {
    return !job.isDeleting() && !job.status().isTrue("Complete") && !job.status().isTrue("SuccessCriteriaMet")
        && !job.spec().suspend().orElse(false) && job.spec().parallelism().orElse(1) > 0;
  }

  static boolean concerns(CronJob cronJob) {
    return !cronJob.isDeleting() && !cronJob.spec().suspend().orElse(false);
  }

  static List<Finding> examine(Job job, Facts facts) {
    var owner = facts.topOwner(Job.TYPE, job);
    var failed = job.status().conditions().stream()
        .filter(each -> each.isTrue() && Set.of("Failed", "FailureTarget").contains(each.type())).findFirst();
    if (failed.isPresent()) {
      return isSuperseded(job, owner, facts) ? List.of() : List.of(failure(job, failed.get(), owner, facts));
    }
    return refused(job, owner, facts).or(() -> retrying(job, owner, facts)).or(() -> idle(job, owner, facts)).stream()
        .toList();
  }

  static List<Finding> examine(CronJob cronJob, Facts facts) {
    var ref = Ref.of(CronJob.TYPE, cronJob);
    var template = cronJob.spec().jobTemplate().spec().template().spec();
    var refusal = RefusedCreation.inEvents(cronJob, facts);
    if (refusal.isPresent()) {
      return List.of(refusal.get().finding(ref, template, facts));
    }
    // A run that cannot start stays active, and reports the missing object as an error.
    return Dependencies.findMissing(Dependencies.toCreate(cronJob.namespace(), template), facts, "")
        .filter(lack -> cronJob.status().active().isEmpty() || lack.code().equals(Dependencies.MISSING_PULL_SECRET))
        .map(lack -> lack.warning(ref, Phrases.whereToEdit(ref))
            .pendingUntil(References.creationTime(cronJob).plus(Grace.APPLY)))
        .toList();
  }

  /** Whether its CronJob has succeeded since, or is suspended. */
  private static boolean isSuperseded(Job job, Ref owner, Facts facts) {
    return owner.is(CronJob.TYPE) && facts.find(CronJob.TYPE, owner.namespace(), owner.name())
        .filter(cronJob -> !concerns(cronJob)
            || cronJob.status().lastSuccessfulTime().filter(References.creationTime(job)::isBefore).isPresent())
        .isPresent();
  }

  private static Finding failure(Job job, JobCondition failed, Ref owner, Facts facts) {
    var ref = Ref.of(Job.TYPE, job);
    var start = (owner.equals(ref) ? "The Job" : ref.toString()) + " has failed";
    var where = " " + Phrases.whereToEdit(owner) + ".";
    var finding = failed.reason().equals("DeadlineExceeded")
        ? Finding.error("JobFailed", owner, start + " because it did not finish within its deadline of "
            + job.spec().activeDeadlineSeconds().orElse(0) + " s.",
            "Make it faster, or raise activeDeadlineSeconds for the next run.").lookAt(ConsoleTab.yaml(owner))
        : lastFailedPod(job, facts).map(pod -> PodCauses.failure(new ExaminedPod(pod, owner, facts)))
            .map(cause -> Finding.error("JobFailed", owner, prefixed(start, cause), cause.remedy())
                .lookAt(cause.look()).suspecting(cause.suspects()))
            .orElseGet(() -> Finding.error("JobFailed", owner, Phrases.withMessage(start, failed.message()),
                "Read its events; to keep the logs of failed pods, set restartPolicy: Never" + where)
                .lookAt(ConsoleTab.summary(ref)));
    return finding.since(References.creationTime(job))
        .relatedTo(failedPods(job, facts).map(pod -> Ref.of(Pod.TYPE, pod)).toList());
  }

  private static String prefixed(String start, Finding cause) {
    return start + ": " + Character.toLowerCase(cause.cause().charAt(0)) + cause.cause().substring(1);
  }

  private static Optional<Finding> refused(Job job, Ref owner, Facts facts) {
    // A Job that a quota only slows down still completes.
    return job.status().active() > 0 ? Optional.empty() : RefusedCreation.inEvents(job, facts)
        .map(refusal -> refusal.finding(owner, job.spec().template().spec(), facts));
  }

  /** With the default backoffLimit, a Job that can never succeed takes over ten minutes to fail. */
  private static Optional<Finding> retrying(Job job, Ref owner, Facts facts) {
    int failures = job.status().failed();
    if (failures < 2 || job.status().succeeded() > 0) {
      return Optional.empty();
    }
    return lastFailedPod(job, facts)
        .filter(pod -> facts.now().isBefore(Timestamps.lastTransition(pod).plus(RETRY_DELAY_MAX)))
        .map(pod -> PodCauses.failure(new ExaminedPod(pod, owner, facts)))
        .map(cause -> Finding.warning("JobRetrying", owner,
                prefixed("The Job is retrying after " + failures + " failures", cause), cause.remedy())
            .lookAt(cause.look()).suspecting(cause.suspects()).since(References.creationTime(job))
                .consequenceOf(owner));
  }

  private static Optional<Finding> idle(Job job, Ref owner, Facts facts) {
    var status = job.status();
    if (status.active() > 0) {
      return Optional.empty();
    }
    var last = Stream.concat(status.startTime().stream(), pods(job, facts).map(Timestamps::lastTransition))
        .max(Comparator.naturalOrder()).orElseGet(() -> References.creationTime(job));
    return Optional.of(Finding.error("PodsMissing", owner, "Job " + job.name() + " is not finished, but runs no pods.",
            "Read its events, and check that its controller is running.")
        .since(last).pendingUntil(last.plus(status.failed() > 0 ? RETRY_DELAY_MAX : Grace.UNEXPLAINED)));
  }

  private static Optional<Pod> lastFailedPod(Job job, Facts facts) {
    return failedPods(job, facts).max(Comparator.comparing(References::creationTime));
  }

  private static Stream<Pod> failedPods(Job job, Facts facts) {
    return pods(job, facts).filter(pod -> pod.status().phase() == PodPhase.FAILED);
  }

  private static Stream<Pod> pods(Job job, Facts facts) {
    return facts.select(Pod.TYPE, job.namespace(), LabelSelector.of(job.spec().selector())).orElse(List.of()).stream();
  }
}
