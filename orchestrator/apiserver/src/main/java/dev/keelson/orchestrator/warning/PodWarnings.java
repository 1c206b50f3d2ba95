package dev.keelson.orchestrator.warning;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** The warnings about a pod or a pod template. */
public final class PodWarnings {
  private static final List<String> BYTES = List.of("memory", "ephemeral-storage");
  private static final String SECCOMP = "non-functional in v1.27+; use the \"seccompProfile\" field instead";
  private static final String SYSCTLS = "non-functional in v1.11+; use the \"sysctls\" field instead";

  private PodWarnings() {}

  public static void find(FieldValue pod, Findings found) {
    var spec = pod.at("spec");
    var containers = Stream.of("initContainers", "containers", "ephemeralContainers")
        .flatMap(list -> spec.at(list).items().stream()).toList();
    SchedulingWarnings.ofNodes(spec, found);
    annotations(pod, containers, found);
    VolumeWarnings.find(spec.at("volumes"), found);
    duplicates(spec.at("hostAliases"), "ip", found);
    duplicates(spec.at("imagePullSecrets"), "name", found);
    spec.at("imagePullSecrets").items().stream().map(secret -> secret.at("name")).filter(FieldValue::blank)
        .forEach(name -> found.add(name, "invalid empty name \"\""));
    BYTES.forEach(name -> found.fractionalBytes(spec.at("overhead").key(name)));
    for (var container : containers) {
      for (var name : BYTES) {
        found.fractionalBytes(container.at("resources", "limits").key(name));
        found.fractionalBytes(container.at("resources", "requests").key(name));
      }
      variables(container.at("env"), found);
    }
    PortWarnings.find(containers, found);
    var grace = spec.at("terminationGracePeriodSeconds");
    if (grace.number() < 0) {
      found.add(grace, "must be >= 0; negative values are invalid and will be treated as 1");
    }
    SchedulingWarnings.ofPods(spec, found);
  }

  private static void annotations(FieldValue pod, List<FieldValue> containers, Findings found) {
    var annotations = pod.at("metadata", "annotations");
    if (annotations.blank()) {
      return;
    }
    var context = pod.at("spec", "securityContext");
    for (var container : containers) {
      if (!context.at("appArmorProfile").present() && !container.at("securityContext", "appArmorProfile").present()) {
        ifPresent(annotations.key("container.apparmor.security.beta.kubernetes.io/" + container.at("name").text()),
            "deprecated since v1.30; use the \"appArmorProfile\" field instead", found);
      }
    }
    ifPresent(annotations.key("scheduler.alpha.kubernetes.io/critical-pod"),
        "non-functional in v1.16+; use the \"priorityClassName\" field instead", found);
    ifPresent(annotations.key("security.alpha.kubernetes.io/sysctls"), SYSCTLS, found);
    ifPresent(annotations.key("security.alpha.kubernetes.io/unsafe-sysctls"), SYSCTLS, found);
    if (!context.at("seccompProfile").present()) {
      ifPresent(annotations.key("seccomp.security.alpha.kubernetes.io/pod"), SECCOMP, found);
    }
    for (var container : containers) {
      if (!container.at("securityContext", "seccompProfile").present()) {
        ifPresent(annotations.key("container.seccomp.security.alpha.kubernetes.io/" + container.at("name").text()),
            SECCOMP, found);
      }
    }
  }

  private static void ifPresent(FieldValue annotation, String text, Findings found) {
    if (annotation.present()) {
      found.add(annotation, text);
    }
  }

  private static void duplicates(FieldValue list, String field, Findings found) {
    var seen = new HashSet<String>();
    for (var item : list.items()) {
      var value = item.at(field);
      if (!seen.add(value.text())) {
        found.add(value, "duplicate " + field + " " + GoQuote.quote(value.text()));
      }
    }
  }

  /** A second definition is intended if it extends the first one: {@code $(PATH):/opt}. */
  private static void variables(FieldValue variables, Findings found) {
    var seen = new HashSet<String>();
    for (var variable : variables.items()) {
      var name = variable.at("name").text();
      var value = variable.at("value").text();
      if (!seen.add(name) && (!value.contains("$(" + name + ")") || value.equals("$(" + name + ")"))) {
        found.add(variable,
            "hides previous definition of " + GoQuote.quote(name) + ", which may be dropped when using apply");
      }
    }
  }
}
