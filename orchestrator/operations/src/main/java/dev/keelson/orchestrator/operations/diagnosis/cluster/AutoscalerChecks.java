package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscalerCondition;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.view.AnyCondition;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds autoscalers that cannot read their target or their metrics. */
final class AutoscalerChecks {
  /** New pods have no metrics until they are ready and have been measured twice. */
  private static final Duration GRACE = Duration.ofMinutes(3);
  private static final List<ObjectType<?>> TARGETS =
      List.of(Deployment.TYPE, StatefulSet.TYPE, ReplicaSet.TYPE, ReplicationController.TYPE);

  private AutoscalerChecks() {}

  static List<Check<?>> all() {
    return List.of(new Check<>(HorizontalPodAutoscaler.TYPE, autoscaler -> failure(autoscaler).isPresent(),
        (autoscaler, facts) -> failure(autoscaler).map(each -> finding(autoscaler, each, facts)).stream().toList()));
  }

  /** Ignores ScalingDisabled, which only means that a user has scaled the target to zero. */
  private static Optional<HorizontalPodAutoscalerCondition> failure(HorizontalPodAutoscaler autoscaler) {
    return Stream.of("AbleToScale", "ScalingActive").flatMap(type -> autoscaler.status().condition(type).stream())
        .filter(condition -> condition.isFalse() && !condition.reason().equals("ScalingDisabled")).findFirst();
  }

  private static Finding finding(HorizontalPodAutoscaler autoscaler, AnyCondition failure, Facts facts) {
    var self = Ref.of(HorizontalPodAutoscaler.TYPE, autoscaler);
    var wanted = autoscaler.spec().scaleTargetRef();
    for (var type : TARGETS) {
      if (type.kind().equals(wanted.kind()) && type.apiVersion().equals(wanted.apiVersion())) {
        var target = Ref.of(type, autoscaler.namespace(), wanted.name());
        var finding = !facts.isMissing(type, target.namespace(), target.name())
            ? reported(self, failure).consequenceOf(target)
            : Finding.error("AutoscalerWithoutTarget", self, "Its target, the " + target + ", does not exist.",
                    "Create it, or correct the scaleTargetRef" + References.didYouMean(facts, type, target) + ".")
                .since(Reported.since(failure)).pendingUntil(References.graceEnd(autoscaler));
        return finding.relatedTo(target).suspecting(target);
      }
    }
    return reported(self, failure);
  }

  private static Finding reported(Ref self, AnyCondition failure) {
    var message = failure.message().replaceFirst("^the HPA [^:]*: ", "");
    boolean lacksRequest = message.contains("missing request for");
    var finding = failure.reason().endsWith("Metric")
        ? Finding.warning("AutoscalerWithoutMetrics", self,
            Phrases.withMessage("The autoscaler has no metrics", message),
            lacksRequest ? "Give each container of the target a request for this resource."
                : "Check that the target's pods are ready, and that an API serves this metric.")
        : Finding.warning("AutoscalerFailing", self, Phrases.withMessage("The autoscaler cannot scale", message),
            "Check the scaleTargetRef, and that no other autoscaler selects the same pods.");
    var since = Reported.since(failure);
    return finding.since(since).pendingUntil(since.plus(lacksRequest ? References.GRACE : GRACE));
  }
}
