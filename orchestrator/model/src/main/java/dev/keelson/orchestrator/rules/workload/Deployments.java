package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.PercentOrCount;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.List;

/** Validates deployments. */
final class Deployments {
  private Deployments() {}

  static void check(FieldValue deployment) {
    var spec = deployment.at("spec");
    Values.notNegative(spec.at("replicas"));
    Templates.replicated(spec);
    strategy(spec.at("strategy"));
    Values.notNegative(spec.at("minReadySeconds"));
    if (spec.at("revisionHistoryLimit").present()) {
      Values.notNegative(spec.at("revisionHistoryLimit"));
    }
    var deadline = spec.at("progressDeadlineSeconds");
    if (deadline.present()) {
      Values.notNegative(deadline);
      if (deadline.number() <= spec.at("minReadySeconds").number()) {
        deadline.invalid("must be greater than minReadySeconds");
      }
    }
  }

  private static void strategy(FieldValue strategy) {
    var type = strategy.at("type");
    var rolling = strategy.at("rollingUpdate");
    if (type.is("Recreate")) {
      if (rolling.present()) {
        rolling.forbidden("may not be specified when strategy `type` is 'Recreate'");
      }
    } else if (!type.is("RollingUpdate")) {
      Templates.unknownStrategy(strategy, List.of("Recreate", "RollingUpdate"));
    } else if (!rolling.present()) {
      rolling.required("this should be defaulted and never be nil");
    } else {
      rolling(rolling);
    }
  }

  private static void rolling(FieldValue rolling) {
    var unavailable = rolling.at("maxUnavailable");
    PercentOrCount.check(unavailable);
    PercentOrCount.check(rolling.at("maxSurge"));
    if (PercentOrCount.isZero(unavailable) && PercentOrCount.isZero(rolling.at("maxSurge"))) {
      unavailable.orZero().invalid("may not be 0 when `maxSurge` is 0");
    }
    PercentOrCount.notOverAll(unavailable);
  }

  static void changed(FieldValue deployment, FieldValue old) {
    check(deployment);
    Values.unchanged(deployment.at("spec", "selector"), old.at("spec", "selector"));
  }

  static void statusChanged(FieldValue deployment, FieldValue old) {
    var status = deployment.at("status");
    Counts.notNegative(status, "observedGeneration", "replicas", "updatedReplicas", "readyReplicas",
        "availableReplicas", "unavailableReplicas", "terminatingReplicas");
    Counts.withinReplicas(status, "updatedReplicas", "readyReplicas", "availableReplicas");
    Counts.collisions(status, old.at("status"));
  }
}
