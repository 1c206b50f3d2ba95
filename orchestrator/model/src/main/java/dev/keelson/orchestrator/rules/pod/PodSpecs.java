package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodTemplateSpecField;
import dev.keelson.orchestrator.rules.meta.Metadata;
import java.util.List;
import java.util.stream.Stream;

/** Validates pod specs, of pods and of templates. */
public final class PodSpecs {
  private static final List<String> RESTART_POLICIES = List.of("Always", "OnFailure", "Never");
  private static final List<String> PREEMPTION_POLICIES = List.of("PreemptLowerPriority", "Never");
  /** The kernel's limit. */
  private static final int HOSTNAME_CHARACTERS_MAX = 64;

  private PodSpecs() {}

  public static void template(PodTemplateSpecField template) {
    Metadata.template(template);
    FencingAnnotation.check(template.metadata().annotations());
    spec(template.spec(), false);
    LabelKeys.check(template.spec());
    if (!template.spec().ephemeralContainers().blank()) {
      template.spec().ephemeralContainers().forbidden("ephemeral containers not allowed in pod template");
      template.spec().ephemeralContainers().forEach(container -> Pods.checkTrimmed(container.image()));
    }
  }

  /** Errors are in the same order as in Kubernetes. */
  static void spec(PodSpecField spec, boolean isPod) {
    if (!spec.terminationGracePeriodSeconds().present()) {
      spec.terminationGracePeriodSeconds().required("");
    }
    var volumes = Volumes.check(spec.volumes(), isPod);
    ResourceClaims.checkPod(spec.resourceClaims());
    Containers.check(spec, volumes);
    Resources.pod(spec);
    hostPorts(spec, isPod);
    Values.oneOf(spec.restartPolicy(), RESTART_POLICIES);
    Dns.policy(spec);
    Values.labels(spec.nodeSelector());
    Security.pod(spec);
    Scheduling.affinity(spec.affinity());
    Dns.config(spec);
    spec.readinessGates().forEach(gate -> Values.qualifiedName(gate.conditionType()));
    Scheduling.gates(spec.schedulingGates());
    Scheduling.spread(spec.topologySpreadConstraints());
    WindowsOptions.check(spec);
    Security.userNamespace(spec);
    hostnameOverride(spec);
    names(spec);
    Values.supportedIfPresent(spec.preemptionPolicy(), PREEMPTION_POLICIES);
    OperatingSystems.check(spec);
  }

  private static void hostnameOverride(PodSpecField spec) {
    var name = spec.hostnameOverride();
    if (!name.present()) {
      return;
    }
    Stream.of(spec.setHostnameAsFQDN(), spec.hostNetwork()).filter(FieldValue::flag)
        .forEach(field -> name.forbidden("may not be specified when " + field.fieldName() + " is true"));
    if (name.text().length() > HOSTNAME_CHARACTERS_MAX) {
      name.tooLong(HOSTNAME_CHARACTERS_MAX);
    }
    Values.subdomain(name);
  }

  private static void names(PodSpecField spec) {
    subdomains(spec.serviceAccountName(), spec.nodeName());
    var deadline = spec.activeDeadlineSeconds();
    if (deadline.present()) {
      Values.between(deadline, 1, Integer.MAX_VALUE);
    }
    Stream.of(spec.hostname(), spec.subdomain()).filter(name -> !name.blank()).forEach(Values::label);
    Scheduling.tolerations(spec.tolerations());
    Dns.hostAliases(spec.hostAliases());
    subdomains(spec.priorityClassName());
    var runtime = spec.runtimeClassName();
    if (spec.legacyRules() ? !runtime.blank() : runtime.present()) {
      Values.subdomain(runtime);
    }
  }

  private static void subdomains(FieldValue... names) {
    Stream.of(names).filter(name -> !name.blank()).forEach(Values::subdomain);
  }

  /** With hostNetwork, hostPort must equal containerPort. A template may omit it. */
  private static void hostPorts(PodSpecField spec, boolean isPod) {
    if (!spec.hostNetwork().flag()) {
      return;
    }
    for (var container : spec.containers()) {
      for (var port : container.ports()) {
        var host = port.hostPort();
        if ((isPod || host.number() != 0) && host.number() != port.containerPort().number()) {
          host.orZero().invalid("must match `containerPort` when `hostNetwork` is true");
        }
      }
    }
  }
}
