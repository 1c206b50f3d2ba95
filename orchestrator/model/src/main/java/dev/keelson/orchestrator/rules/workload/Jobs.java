package dev.keelson.orchestrator.rules.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.DomainPaths;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobField;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobSpecField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.rules.pod.PodSpecs;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.PodTemplateSpec;
import dev.keelson.orchestrator.value.Names;
import java.util.List;
import java.util.stream.Stream;

/** Validates jobs. */
final class Jobs {
  private static final int INDEXED_PARALLELISM_MAX = 100_000;
  private static final int INDEXES_LISTED_MAX = 100_000;
  private static final int FAILURES_OF_LARGE_JOBS_MAX = 10_000;
  private static final int MANAGER_LENGTH_MAX = 63;

  private Jobs() {}

  static void check(JobField job) {
    var spec = job.spec();
    spec(spec);
    if (spec.completionMode().is("Indexed") && spec.completions().number() > 0) {
      var name = job.metadata().name();
      var last = name.text() + "-" + (spec.completions().number() - 1);
      if (!Names.labelErrors(last).isEmpty()) {
        name.invalid("will not able to create pod with invalid DNS label: " + last);
      }
    }
    SuccessPolicies.check(spec);
    checkSelector(spec);
    generatedLabels(job, job);
  }

  /** Checks that the template has the generated labels, and that the selector requires no others. */
  private static void generatedLabels(JobField job, JobField old) {
    var spec = job.spec();
    if (job.legacyRules() || spec.manualSelector().flag() || !spec.selector().present()) {
      return;
    }
    var expected = JsonNodeFactory.instance.objectNode();
    for (var prefix : List.of("", "batch.kubernetes.io/")) {
      expected.put(prefix + "controller-uid", job.metadata().uid().text())
          .put(prefix + "job-name", job.metadata().name().text());
    }
    var labels = spec.template().metadata().labels();
    for (var entry : expected.properties()) {
      var label = labels.key(entry.getKey());
      var detail = "must be '" + entry.getValue().asText() + "'";
      if (entry.getKey().contains("/") && !old.spec().template().metadata().labels().key(entry.getKey()).present()) {
        continue; // a Job that was stored without the newer labels does not need them
      }
      if (!label.present()) {
        label.required(detail);
      } else if (!label.node().equals(entry.getValue())) {
        label.with(labels.node()).invalid(detail);
      }
    }
    if (LabelSelectors.isValid(spec.selector()) && !LabelSelector.of(spec.selector().view()).matches(expected)) {
      spec.selector().invalid("`selector` not auto-generated");
    }
  }

  private static void checkSelector(JobSpecField spec) {
    if (!spec.selector().present()) {
      spec.selector().required("");
    }
    LabelSelectors.check(spec.selector());
    Templates.checkMatch(spec.selector(), spec.template());
  }

  /** Checks the spec of a Job, or of a CronJob's template, which has no selector yet. */
  static void spec(JobSpecField spec) {
    List.of(spec.parallelism(), spec.completions(), spec.activeDeadlineSeconds(), spec.backoffLimit(),
        spec.ttlSecondsAfterFinished(), spec.backoffLimitPerIndex(), spec.maxFailedIndexes())
        .forEach(Values::notNegative);
    if (spec.maxFailedIndexes().present() && !spec.backoffLimitPerIndex().present()) {
      spec.backoffLimitPerIndex().required("when maxFailedIndexes is specified");
    }
    if (!spec.legacyRules() && spec.managedBy().present()) {
      DomainPaths.check(spec.managedBy());
      if (spec.managedBy().text().length() > MANAGER_LENGTH_MAX) {
        spec.managedBy().tooLong(MANAGER_LENGTH_MAX);
      }
    }
    completionMode(spec.completionMode());
    if (spec.completionMode().is("Indexed")) {
      indexed(spec);
    } else {
      boolean known = spec.completionMode().passes(Jobs::completionMode);
      (known ? Stream.of(spec.backoffLimitPerIndex(), spec.maxFailedIndexes(), spec.successPolicy())
          : Stream.<FieldValue>of(spec.successPolicy()))
          .filter(FieldValue::present).forEach(field -> field.invalid("requires indexed completion mode"));
    }
    var failurePolicy = spec.podFailurePolicy();
    FailurePolicies.check(failurePolicy, spec);
    Values.supportedIfPresent(spec.podReplacementPolicy(),
        failurePolicy.present() ? List.of("Failed") : List.of("Failed", "TerminatingOrFailed"));
    PodSpecs.template(spec.template());
    restartPolicy(spec.template().spec().restartPolicy(), failurePolicy.present());
  }

  private static void completionMode(FieldValue mode) {
    Values.supportedIfPresent(mode, List.of("NonIndexed", "Indexed"));
  }

  private static void indexed(JobSpecField spec) {
    if (!spec.completions().present()) {
      spec.completions().required("when completion mode is Indexed");
    }
    if (spec.parallelism().number() > INDEXED_PARALLELISM_MAX) {
      spec.parallelism().invalid("must be less than or equal to " + INDEXED_PARALLELISM_MAX
          + " when completion mode is Indexed");
    }
    if (spec.completions().present() && spec.maxFailedIndexes().present()
        && spec.maxFailedIndexes().number() > spec.completions().number()) {
      spec.maxFailedIndexes().invalid("must be less than or equal to completions");
    }
    // The status lists the failed indexes, and must stay small.
    if (!spec.legacyRules() && spec.maxFailedIndexes().number() > INDEXES_LISTED_MAX) {
      spec.maxFailedIndexes().invalid("must be less than or equal to " + INDEXES_LISTED_MAX);
    }
    if (!spec.legacyRules() && spec.completions().number() > INDEXES_LISTED_MAX
        && spec.backoffLimitPerIndex().present()) {
      if (!spec.maxFailedIndexes().present()) {
        spec.maxFailedIndexes().required("must be specified when completions is above " + INDEXES_LISTED_MAX);
      }
      Stream.of(spec.parallelism(), spec.maxFailedIndexes())
          .filter(limit -> limit.number() > FAILURES_OF_LARGE_JOBS_MAX)
          .forEach(limit -> limit.invalid("must be less than or equal to " + FAILURES_OF_LARGE_JOBS_MAX
              + " when completions are above " + INDEXES_LISTED_MAX + " and used with backoff limit per index"));
    }
  }

  private static void restartPolicy(FieldValue policy, boolean withFailurePolicy) {
    if (policy.blank() || policy.is("Always")) {
      policy.required("valid values: \"OnFailure\", \"Never\"");
    } else if (!policy.is("OnFailure") && !policy.is("Never")) {
      policy.unsupported(List.of("OnFailure", "Never"));
    } else if (withFailurePolicy && !policy.is("Never")) {
      policy.invalid("only \"Never\" is supported when podFailurePolicy is specified");
    }
  }

  static void validateUpdate(JobField job, JobField old) {
    var spec = job.spec();
    var before = old.spec();
    spec(spec);
    checkSelector(spec);
    generatedLabels(job, old);
    completions(spec, before);
    Values.unchanged(spec.selector(), before.selector());
    template(job, old);
    Values.unchangedFields(before, spec.completionMode(), spec.podFailurePolicy(), spec.backoffLimitPerIndex(),
        spec.managedBy(), spec.successPolicy());
    if (!job.legacyRules()) {
      SuccessPolicies.check(spec);
    }
  }

  private static void completions(JobSpecField spec, JobSpecField before) {
    var completions = spec.completions();
    if (!spec.completionMode().is("Indexed")) {
      Values.unchanged(completions, before.completions());
    } else if (completions.present() && completions.number() != before.completions().number()
        && completions.number() != spec.parallelism().number()) {
      completions.invalid("can only be modified in tandem with spec.parallelism");
    }
  }

  private static void template(JobField job, JobField old) {
    var template = job.spec().template();
    var before = old.spec().template();
    var suspended = old.spec().suspend().flag();
    var unstarted = !old.status().startTime().present();
    if (suspended && job.enabled(Feature.MUTABLE_POD_RESOURCES_FOR_SUSPENDED_JOBS)
        && (unstarted || JobStatuses.isTrue(old.status(), "Suspended"))
        && old.status().active().number() == 0) {
      if (!template.with(withoutResources(withoutScheduling(template.view())))
          .sameAs(before.with(withoutResources(withoutScheduling(before.view()))))) {
        template.spec().invalid(Values.IMMUTABLE);
      }
      return;
    }
    var left = suspended && unstarted ? withoutScheduling(template.view()).json() : template.node();
    var right = suspended && unstarted ? withoutScheduling(before.view()).json() : before.node();
    if (!template.with(left).sameAs(before.with(right))) {
      template.invalid(Values.IMMUTABLE);
    }
  }

  private static JsonNode withoutResources(PodTemplateSpec copy) {
    Stream.concat(copy.spec().containers().stream(), copy.spec().initContainers().stream())
        .filter(Container::isPresent).forEach(Container::removeResources);
    return copy.json();
  }

  /** Returns a copy without the scheduling fields, which are mutable until a suspended Job starts. */
  private static PodTemplateSpec withoutScheduling(PodTemplateSpec template) {
    if (!template.isPresent()) {
      return template;
    }
    var copy = template.copy();
    if (copy.metadata().isPresent()) {
      copy.metadata().removeLabels().removeAnnotations();
    }
    if (copy.spec().isPresent()) {
      var spec = copy.spec().removeNodeSelector().removeTolerations().removeSchedulingGates();
      if (spec.affinity().isPresent() && spec.affinity().removeNodeAffinity().isEmpty()) {
        spec.removeAffinity();
      }
    }
    return copy;
  }
}
