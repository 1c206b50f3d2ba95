package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;

/**
 * From 1.33 on, pods get kube-apiserver's errors even where their paths are imprecise, and some checks that Keelson
 * lacked. With 1.32 emulated, the earlier answers stay.
 */
final class Exact {
  private Exact() {}

  static boolean applies(FieldValue value) {
    return value.release().atLeast(Release.V1_33);
  }

  /** The value, reported at the path that kube-apiserver gives it. */
  static FieldValue at(FieldValue path, FieldValue value) {
    return applies(value) ? path.with(value.node()) : value;
  }
}
