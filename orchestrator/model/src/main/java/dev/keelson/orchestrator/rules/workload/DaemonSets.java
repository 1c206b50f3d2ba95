package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.PercentOrCount;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.apps.v1.ControllerRevisionField;
import dev.keelson.orchestrator.rules.fields.apps.v1.DaemonSetField;
import dev.keelson.orchestrator.rules.fields.apps.v1.DaemonSetUpdateStrategyField;
import dev.keelson.orchestrator.rules.fields.apps.v1.RollingUpdateDaemonSetField;
import java.util.List;

/** Validates daemon sets and controller revisions. */
final class DaemonSets {
  private DaemonSets() {}

  static void check(DaemonSetField set) {
    var spec = set.spec();
    Templates.selector(spec.selector(), "daemonset");
    Templates.checkMatch(spec.selector(), spec.template());
    Templates.checkLongRunning(spec.template(), "DaemonSet");
    Values.notNegative(spec.minReadySeconds());
    strategy(spec.updateStrategy());
    Values.notNegative(spec.revisionHistoryLimit());
  }

  private static void strategy(DaemonSetUpdateStrategyField strategy) {
    var rolling = strategy.rollingUpdate();
    if (strategy.type().is("RollingUpdate")) {
      if (rolling.present()) {
        rolling(rolling);
      } else {
        rolling.required("");
      }
    } else if (!strategy.type().is("OnDelete")) {
      strategy.unsupported(strategy.node(), List.of("RollingUpdate", "OnDelete"));
    }
  }

  private static void rolling(RollingUpdateDaemonSetField rolling) {
    var unavailable = rolling.maxUnavailable();
    var surge = rolling.maxSurge();
    PercentOrCount.check(unavailable);
    PercentOrCount.check(surge);
    PercentOrCount.atMost100Percent(unavailable);
    PercentOrCount.atMost100Percent(surge);
    if (PercentOrCount.isZero(unavailable) && PercentOrCount.isZero(surge)) {
      unavailable.required("cannot be 0 when maxSurge is 0");
    } else if (!PercentOrCount.isZero(unavailable) && !PercentOrCount.isZero(surge)) {
      surge.invalid("may not be set when maxUnavailable is non-zero");
    }
  }

  static void validateUpdate(DaemonSetField set, DaemonSetField old) {
    check(set);
    Values.unchanged(set.spec().selector(), old.spec().selector());
  }

  static void validateStatusUpdate(DaemonSetField set, DaemonSetField old) {
    var status = set.status();
    Counts.notNegative(status.currentNumberScheduled(), status.numberMisscheduled(), status.desiredNumberScheduled(),
        status.numberReady(), status.observedGeneration(), status.updatedNumberScheduled(), status.numberAvailable(),
        status.numberUnavailable());
    Counts.collisions(status.collisionCount(), old.status().collisionCount());
  }

  static void validateRevisionUpdate(ControllerRevisionField revision, ControllerRevisionField old) {
    Values.unchanged(revision.data(), old.data());
    Values.notNegative(revision.revision());
  }

  static void revision(ControllerRevisionField revision) {
    if (!revision.data().present()) {
      revision.data().required("data is mandatory");
    } else if (!revision.legacyRules() && !revision.data().node().isObject()) {
      revision.data().required("data must be a valid JSON object");
    }
    Values.notNegative(revision.revision());
  }
}
