package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.pod.FencingRequest;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import java.util.List;

/** Validates the annotation by which a pod requests fencing. */
final class FencingAnnotation {
  private static final List<String> VALUES = List.of("false", "true");

  private FencingAnnotation() {}

  static void check(FieldValue annotations) {
    var value = annotations.key(FencingRequest.ANNOTATION);
    if (value.present() && !VALUES.contains(value.text())) {
      value.unsupported(VALUES);
    }
  }

  /** Forbids a change once the pod is bound: a partitioned node would miss it and not stop the pod as expected. */
  static void validateUpdate(PodField pod, PodField old) {
    var after = pod.metadata().annotations().key(FencingRequest.ANNOTATION);
    var before = old.metadata().annotations().key(FencingRequest.ANNOTATION);
    if (!after.sameAs(before)) {
      check(pod.metadata().annotations());
    }
    if (after.is("true") != before.is("true") && !old.spec().nodeName().blank()) {
      after.forbidden("may not change once the pod has a node; change the pod template, or create the pod again");
    }
  }
}
