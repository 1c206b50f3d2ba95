package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import java.util.List;
import java.util.stream.Stream;

/** Validates the deprecated annotations that choose the AppArmor profiles of a pod's containers. */
final class AppArmorAnnotations {
  private static final String PREFIX = "container.apparmor.security.beta.kubernetes.io/";

  private AppArmorAnnotations() {}

  static void validateCreate(PodField pod) {
    var annotations = pod.metadata().annotations();
    for (var key : keys(annotations)) {
      var name = key.substring(PREFIX.length());
      if (Stream.of(pod.spec().initContainers(), pod.spec().containers()).flatMap(ListField::stream)
          .noneMatch(container -> container.name().is(name))) {
        annotations.key(key).invalid(name, "container not found");
      }
      var profile = annotations.key(key).text();
      if (!List.of("", "runtime/default", "unconfined").contains(profile) && !profile.startsWith("localhost/")) {
        annotations.key(key).invalid("invalid AppArmor profile name: \"" + profile + "\"");
      }
    }
  }

  /** Rejects any change, which could unconfine a container at its next restart. */
  static void validateUpdate(PodField pod, PodField old) {
    var after = pod.metadata().annotations();
    var before = old.metadata().annotations();
    for (var key : keys(before)) {
      if (!after.key(key).present() || !after.key(key).is(before.key(key).text())) {
        after.key(key).forbidden("may not remove or update AppArmor annotations");
      }
    }
    keys(after).stream().filter(key -> !before.key(key).present())
        .forEach(key -> after.key(key).forbidden("may not add AppArmor annotations"));
  }

  private static List<String> keys(FieldValue annotations) {
    return annotations.keys().stream().filter(key -> key.startsWith(PREFIX)).toList();
  }
}
