package dev.keelson.orchestrator.warning;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.EnvVarField;
import dev.keelson.orchestrator.rules.fields.core.v1.HostAliasField;
import dev.keelson.orchestrator.rules.fields.core.v1.LocalObjectReferenceField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodTemplateSpecField;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** The warnings about a pod or a pod template. */
public final class PodWarnings {
  private static final List<String> BYTE_RESOURCES = List.of("memory", "ephemeral-storage");
  private static final String SECCOMP = "non-functional in v1.27+; use the \"seccompProfile\" field instead";
  private static final String SYSCTLS = "non-functional in v1.11+; use the \"sysctls\" field instead";

  private PodWarnings() {}

  public static void check(PodTemplateSpecField pod, WarningSink found) {
    var spec = pod.spec();
    var containers = Stream
        .of(spec.initContainers(), spec.containers(), spec.ephemeralContainers().as(ContainerField::new))
        .flatMap(ListField::stream).toList();
    SchedulingWarnings.checkNodeSelection(spec, found);
    checkAnnotations(pod, containers, found);
    VolumeWarnings.check(spec.volumes(), found);
    checkDuplicates(spec.hostAliases().stream().map(HostAliasField::ip), found);
    checkDuplicates(spec.imagePullSecrets().stream().map(LocalObjectReferenceField::name), found);
    spec.imagePullSecrets().stream().map(LocalObjectReferenceField::name).filter(FieldValue::blank)
        .forEach(name -> found.add(name, "invalid empty name \"\""));
    BYTE_RESOURCES.forEach(name -> found.checkWholeBytes(spec.overhead().key(name)));
    for (var container : containers) {
      for (var name : BYTE_RESOURCES) {
        found.checkWholeBytes(container.resources().limits().key(name));
        found.checkWholeBytes(container.resources().requests().key(name));
      }
      checkEnv(container.env(), found);
    }
    PortWarnings.check(containers, found);
    var grace = spec.terminationGracePeriodSeconds();
    if (grace.number() < 0) {
      found.add(grace, "must be >= 0; negative values are invalid and will be treated as 1");
    }
    SchedulingWarnings.checkPodAffinity(spec, found);
  }

  private static void checkAnnotations(PodTemplateSpecField pod, List<ContainerField> containers, WarningSink found) {
    var annotations = pod.metadata().annotations();
    if (annotations.blank()) {
      return;
    }
    var context = pod.spec().securityContext();
    for (var container : containers) {
      if (!context.appArmorProfile().present() && !container.securityContext().appArmorProfile().present()) {
        warnIfPresent(annotations.key("container.apparmor.security.beta.kubernetes.io/" + container.name().text()),
            "deprecated since v1.30; use the \"appArmorProfile\" field instead", found);
      }
    }
    warnIfPresent(annotations.key("scheduler.alpha.kubernetes.io/critical-pod"),
        "non-functional in v1.16+; use the \"priorityClassName\" field instead", found);
    warnIfPresent(annotations.key("security.alpha.kubernetes.io/sysctls"), SYSCTLS, found);
    warnIfPresent(annotations.key("security.alpha.kubernetes.io/unsafe-sysctls"), SYSCTLS, found);
    if (!context.seccompProfile().present()) {
      warnIfPresent(annotations.key("seccomp.security.alpha.kubernetes.io/pod"), SECCOMP, found);
    }
    for (var container : containers) {
      if (!container.securityContext().seccompProfile().present()) {
        warnIfPresent(annotations.key("container.seccomp.security.alpha.kubernetes.io/" + container.name().text()),
            SECCOMP, found);
      }
    }
  }

  private static void warnIfPresent(FieldValue annotation, String text, WarningSink found) {
    if (annotation.present()) {
      found.add(annotation, text);
    }
  }

  private static void checkDuplicates(Stream<FieldValue> values, WarningSink found) {
    var seen = new HashSet<String>();
    for (var value : values.toList()) {
      if (!seen.add(value.text())) {
        found.add(value, "duplicate " + value.fieldName() + " " + GoQuote.quote(value.text()));
      }
    }
  }

  /** Warns of repeated variables, unless the later one extends the earlier: {@code $(PATH):/opt}. */
  private static void checkEnv(ListField<EnvVarField> variables, WarningSink found) {
    var seen = new HashSet<String>();
    for (var variable : variables) {
      var name = variable.name().text();
      var value = variable.value().text();
      if (!seen.add(name) && (!value.contains("$(" + name + ")") || value.equals("$(" + name + ")"))) {
        found.add(variable,
            "hides previous definition of " + GoQuote.quote(name) + ", which may be dropped when using apply");
      }
    }
  }
}
