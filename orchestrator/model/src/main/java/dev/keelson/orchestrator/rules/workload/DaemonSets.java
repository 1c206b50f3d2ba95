package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.PercentOrCount;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.List;

/** Validates daemon sets and controller revisions. */
final class DaemonSets {
  private DaemonSets() {}

  static void check(FieldValue set) {
    var spec = set.at("spec");
    Templates.selector(spec, "daemonset");
    Templates.matched(spec);
    Templates.serving(spec.at("template"), "DaemonSet");
    Values.notNegative(spec.at("minReadySeconds"));
    strategy(spec.at("updateStrategy"));
    Values.notNegative(spec.at("revisionHistoryLimit"));
  }

  private static void strategy(FieldValue strategy) {
    var rolling = strategy.at("rollingUpdate");
    if (strategy.at("type").is("RollingUpdate")) {
      if (rolling.present()) {
        rolling(rolling);
      } else {
        rolling.required("");
      }
    } else if (!strategy.at("type").is("OnDelete")) {
      Templates.unknownStrategy(strategy, List.of("RollingUpdate", "OnDelete"));
    }
  }

  private static void rolling(FieldValue rolling) {
    var unavailable = rolling.at("maxUnavailable");
    var surge = rolling.at("maxSurge");
    PercentOrCount.check(unavailable);
    PercentOrCount.check(surge);
    PercentOrCount.notOverAll(unavailable);
    PercentOrCount.notOverAll(surge);
    if (PercentOrCount.isZero(unavailable) && PercentOrCount.isZero(surge)) {
      unavailable.required("cannot be 0 when maxSurge is 0");
    } else if (!PercentOrCount.isZero(unavailable) && !PercentOrCount.isZero(surge)) {
      surge.invalid("may not be set when maxUnavailable is non-zero");
    }
  }

  static void changed(FieldValue set, FieldValue old) {
    check(set);
    Values.unchanged(set.at("spec", "selector"), old.at("spec", "selector"));
  }

  static void statusChanged(FieldValue set, FieldValue old) {
    Counts.notNegative(set.at("status"), "currentNumberScheduled", "numberMisscheduled", "desiredNumberScheduled",
        "numberReady", "observedGeneration", "updatedNumberScheduled", "numberAvailable", "numberUnavailable");
    Counts.collisions(set.at("status"), old.at("status"));
  }

  static void revision(FieldValue revision) {
    if (!revision.at("data").present()) {
      revision.at("data").required("data is mandatory");
    } else if (revision.exact() && !revision.at("data").node().isObject()) {
      revision.at("data").required("data must be a valid JSON object");
    }
    Values.notNegative(revision.at("revision"));
  }
}
