package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.types.core.v1.Container;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the three lists of containers: unique names, and fields that a kind of container must not have. */
final class Containers {
  private static final List<String> MESSAGE_POLICIES = List.of("File", "FallbackToLogsOnError");
  private static final Set<String> PULL_POLICIES = Set.of("Always", "IfNotPresent", "Never");

  private Containers() {}

  static void check(PodSpecField spec, VolumeNames volumes) {
    regular(spec, volumes);
    checkInit(spec, volumes);
    ephemeral(spec, volumes);
  }

  /** Ephemeral containers have all fields of the others. */
  static ListField<ContainerField> ephemeralOf(PodSpecField spec) {
    return spec.ephemeralContainers().as(ContainerField::new);
  }

  static List<ContainerField> all(PodSpecField spec) {
    return Stream.of(spec.initContainers(), spec.containers(), ephemeralOf(spec)).flatMap(ListField::stream).toList();
  }

  private static void regular(PodSpecField spec, VolumeNames volumes) {
    var containers = spec.containers();
    if (containers.blank()) {
      containers.required("");
      return;
    }
    var names = new HashSet<String>();
    var hostPorts = new HashSet<String>();
    for (var container : containers) {
      common(container, spec, volumes);
      if (!names.add(container.name().text())) {
        container.name().duplicate();
      }
      Handlers.hooksAndProbes(container, spec.terminationGracePeriodSeconds());
      if (spec.enabled(Feature.CONTAINER_RESTART_RULES) || container.restartPolicyRules().present()) {
        RestartRules.check(container);
      } else if (container.restartPolicy().present()) {
        container.restartPolicy().forbidden("may not be set for non-init containers");
      }
      Ports.hostPorts(container, hostPorts);
    }
  }

  private static void checkInit(PodSpecField spec, VolumeNames volumes) {
    var names = names(spec.containers());
    for (var container : spec.initContainers()) {
      common(container, spec, volumes);
      if (spec.enabled(Feature.CONTAINER_RESTART_RULES) || container.restartPolicyRules().present()) {
        RestartRules.check(container);
      } else {
        Values.supportedIfPresent(container.restartPolicy(), Set.of("Always"));
      }
      var name = container.name();
      if (!name.blank() && !names.add(name.text())) {
        name.duplicate();
      }
      // Init containers run in turn, so each is checked alone. Kubernetes reports errors at index 0.
      Ports.hostPorts(container.shownAs(spec.initContainers().at(0)), new HashSet<>());
      if (container.restartPolicy().is("Always")) {
        Handlers.hooksAndProbes(container, spec.terminationGracePeriodSeconds());
      } else {
        Stream.of(container.lifecycle(), container.livenessProbe(), container.readinessProbe(),
                container.startupProbe())
            .filter(FieldValue::present)
            .forEach(field -> field.forbidden("may not be set for init containers without restartPolicy=Always"));
        notRestartedByResize(container);
      }
    }
  }

  private static void notRestartedByResize(ContainerField container) {
    if (!container.legacyRules() && container.enabled(Feature.IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS)) {
      container.resizePolicy().stream().map(each -> each.restartPolicy())
          .filter(policy -> policy.is("RestartContainer"))
          .forEach(policy -> policy.invalid("must not be set to 'RestartContainer' for non-sidecar initContainers"));
    }
  }

  private static void ephemeral(PodSpecField spec, VolumeNames volumes) {
    var others = names(spec.containers());
    others.addAll(names(spec.initContainers()));
    var names = new HashSet<>(others);
    for (var container : spec.ephemeralContainers()) {
      common(ContainerField.of(container), spec, volumes);
      if (!names.add(container.name().text())) {
        container.name().duplicate();
      }
      var target = container.targetContainerName();
      if (!target.blank() && !others.contains(target.text())) {
        target.notFound();
      }
      Stream.of(container.ports(), container.resources(), container.livenessProbe(), container.readinessProbe(),
              container.startupProbe(), container.lifecycle(), container.restartPolicy(),
              container.restartPolicyRules(), container.resizePolicy())
          .filter(field -> !field.blank()
              || (!spec.legacyRules() && field.fieldName().equals(Container.LIFECYCLE_FIELD) && field.present()))
          .forEach(Containers::forbidInEphemeral);
      for (var mount : container.volumeMounts()) {
        Stream.of(mount.subPath(), mount.subPathExpr()).filter(path -> !path.blank())
            .forEach(Containers::forbidInEphemeral);
      }
    }
  }

  private static void forbidInEphemeral(FieldValue field) {
    field.forbidden("cannot be set for an Ephemeral Container");
  }

  private static Set<String> names(ListField<ContainerField> containers) {
    var names = new HashSet<String>();
    containers.forEach(container -> names.add(container.name().text()));
    return names;
  }

  private static void common(ContainerField container, PodSpecField spec, VolumeNames volumes) {
    Values.required(container.name(), Values::label);
    Values.requiredText(container.image());
    Values.oneOf(container.terminationMessagePolicy(), MESSAGE_POLICIES);
    Ports.check(container.ports());
    Environment.variables(container.env(), volumes);
    Environment.sources(container.envFrom());
    VolumeMounts.check(container, volumes);
    Values.oneOf(container.imagePullPolicy(), PULL_POLICIES);
    Resources.container(container.resources(), spec.resourceClaims());
    Resources.resizePolicies(container.resizePolicy(), spec.restartPolicy());
    Security.container(container.securityContext());
  }
}
