package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.PercentOrCount;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.apps.v1.DeploymentField;
import dev.keelson.orchestrator.rules.fields.apps.v1.DeploymentStrategyField;
import dev.keelson.orchestrator.rules.fields.apps.v1.RollingUpdateDeploymentField;
import java.util.List;

/** Validates deployments. */
final class Deployments {
  private Deployments() {}

  static void check(DeploymentField deployment) {
    var spec = deployment.spec();
    Values.notNegative(spec.replicas());
    Templates.checkReplicated(spec.selector(), spec.template());
    strategy(spec.strategy());
    Values.notNegative(spec.minReadySeconds());
    if (spec.revisionHistoryLimit().present()) {
      Values.notNegative(spec.revisionHistoryLimit());
    }
    var deadline = spec.progressDeadlineSeconds();
    if (deadline.present()) {
      Values.notNegative(deadline);
      if (deadline.number() <= spec.minReadySeconds().number()) {
        deadline.invalid("must be greater than minReadySeconds");
      }
    }
  }

  private static void strategy(DeploymentStrategyField strategy) {
    var type = strategy.type();
    var rolling = strategy.rollingUpdate();
    if (type.is("Recreate")) {
      if (rolling.present()) {
        rolling.forbidden("may not be specified when strategy `type` is 'Recreate'");
      }
    } else if (!type.is("RollingUpdate")) {
      strategy.unsupported(strategy.node(), List.of("Recreate", "RollingUpdate"));
    } else if (!rolling.present()) {
      rolling.required("this should be defaulted and never be nil");
    } else {
      rolling(rolling);
    }
  }

  private static void rolling(RollingUpdateDeploymentField rolling) {
    var unavailable = rolling.maxUnavailable();
    PercentOrCount.check(unavailable);
    PercentOrCount.check(rolling.maxSurge());
    if (PercentOrCount.isZero(unavailable) && PercentOrCount.isZero(rolling.maxSurge())) {
      unavailable.orZero().invalid("may not be 0 when `maxSurge` is 0");
    }
    PercentOrCount.atMost100Percent(unavailable);
  }

  static void validateUpdate(DeploymentField deployment, DeploymentField old) {
    check(deployment);
    Values.unchanged(deployment.spec().selector(), old.spec().selector());
  }

  static void validateStatusUpdate(DeploymentField deployment, DeploymentField old) {
    var status = deployment.status();
    Counts.notNegative(status.observedGeneration(), status.replicas(), status.updatedReplicas(), status.readyReplicas(),
        status.availableReplicas(), status.unavailableReplicas(), status.terminatingReplicas());
    Counts.within(status.replicas(), "status.replicas",
        status.updatedReplicas(), status.readyReplicas(), status.availableReplicas());
    Counts.within(status.readyReplicas(), "readyReplicas", status.availableReplicas());
    Counts.collisions(status.collisionCount(), old.status().collisionCount());
  }
}
