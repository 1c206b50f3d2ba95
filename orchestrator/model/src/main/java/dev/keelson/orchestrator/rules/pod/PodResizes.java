package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.fields.core.v1.ContainerField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.PodStatusField;
import dev.keelson.orchestrator.rules.fields.core.v1.ResourceRequirementsField;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates a write to the subresource {@code resize} (ValidatePodResize). */
public final class PodResizes {
  private static final String ONLY_CPU_AND_MEMORY = "only cpu and memory resources are mutable";
  private static final String QOS = "Pod QOS Class may not change as a result of resizing";

  private PodResizes() {}

  public static void checkResizable(PodField pod, PodField old) {
    if (pod.enabled(Feature.IN_PLACE_POD_VERTICAL_SCALING)) {
      whyUnresizable(pod, old).ifPresent(pod.key("")::forbidden);
    }
  }

  public static void check(PodField pod, PodField old) {
    var spec = pod.spec();
    var before = old.spec();
    if (!pod.enabled(Feature.IN_PLACE_POD_VERTICAL_SCALING)) {
      onlyResources(spec, before);
      return;
    }
    var qos = old.status().qosClass();
    if (!QosClass.of(spec.view()).text().equals(qos.blank() ? QosClass.of(before.view()).text() : qos.text())) {
      spec.invalid(qos.text(), QOS);
    }
    if (!nodeCanResize(old.status())) {
      spec.forbidden("Pod running on node without support for resize");
    }
    podLevel(spec, before);
    int errors = pod.errorCount();
    sameNames(spec.containers(), before.containers());
    sameNames(spec.initContainers(), before.initContainers());
    if (pod.errorCount() == errors) {
      containers(spec, before);
    }
  }

  /** Allows any change of resources: in 1.32 it is stored, and nothing acts on it. */
  private static void onlyResources(PodSpecField spec, PodSpecField before) {
    var munged = spec.view().copy();
    PodChanges.restoreInContainers(munged, before, ContainerField::resources);
    PodChanges.restoreInContainers(munged, before, ContainerField::resizePolicy);
    if (!SemanticEquality.sameWithZeros(munged.json(), before.node())) {
      spec.forbidden(ONLY_CPU_AND_MEMORY);
    }
  }

  private static Optional<String> whyUnresizable(PodField pod, PodField old) {
    if (old.metadata().annotations().key(Pods.MIRROR).present()) {
      return Optional.of("static pods cannot be resized");
    }
    if ((PodAmounts.hasPodLevel(old.spec().view()) || PodAmounts.hasPodLevel(pod.spec().view()))
        && !pod.enabled(Feature.IN_PLACE_POD_LEVEL_RESOURCES_VERTICAL_SCALING)) {
      return Optional.of("pods with pod-level resources cannot be resized");
    }
    return old.spec().os().name().is("windows") ? Optional.of("windows pods cannot be resized") : Optional.empty();
  }

  /** An agent that can resize reports the resources of running containers. */
  private static boolean nodeCanResize(PodStatusField status) {
    return status.containerStatuses().stream().filter(each -> each.state().running().present())
        .findFirst().map(running -> running.resources().present()).orElse(true);
  }

  private static void podLevel(PodSpecField spec, PodSpecField before) {
    var resources = spec.resources();
    if (PodAmounts.hasPodLevel(before.view()) && !resources.present()) {
      resources.forbidden("pod-level resources cannot be removed");
      return;
    }
    notRemoved(resources, before.resources(), "pod-level resource ");
    if (!SemanticEquality.same(immutablePart(resources), immutablePart(before.resources()))) {
      spec.forbidden(ONLY_CPU_AND_MEMORY + " at pod-level");
    }
  }

  private static void sameNames(ListField<ContainerField> list, ListField<ContainerField> before) {
    if (list.size() != before.size()) {
      list.forbidden(list.fieldName() + " may not be added or removed on resize");
      return;
    }
    for (int i = 0; i < list.size(); i++) {
      var name = list.at(i).name();
      if (!name.is(before.at(i).name().text())) {
        name.forbidden(list.fieldName() + " may not be renamed or reordered on resize");
      }
    }
  }

  /** The server has discarded changes to other fields than {@code resources} and {@code resizePolicy}. */
  private static void containers(PodSpecField spec, PodSpecField before) {
    for (int i = 0; i < spec.initContainers().size(); i++) {
      initContainer(spec, spec.initContainers().at(i), before.initContainers().at(i));
    }
    for (int i = 0; i < spec.containers().size(); i++) {
      if (!container(spec.containers().at(i), before.containers().at(i))) {
        spec.forbidden(ONLY_CPU_AND_MEMORY);
      }
    }
  }

  private static void initContainer(PodSpecField spec, ContainerField container, ContainerField old) {
    if (SemanticEquality.same(container.node(), old.node())) {
      return;
    }
    boolean sidecar = container.restartPolicy().is("Always");
    if (spec.enabled(Feature.IN_PLACE_POD_VERTICAL_SCALING_INIT_CONTAINERS)) {
      if (!container(container, old)) {
        container.forbidden("only cpu and memory resources for init or sidecar containers are mutable");
      }
      if (!sidecar && restartsFor(container).findAny().isPresent()) {
        container.forbidden("non-sidecar init containers with a resize policy of RestartContainer cannot be resized");
      }
    } else if (!sidecar) {
      spec.forbidden("resources for non-sidecar init containers are immutable");
    } else if (!container(container, old)) {
      spec.forbidden("only cpu and memory resources for sidecar containers are mutable");
    }
  }

  /** Returns whether nothing but CPU and memory has changed. */
  private static boolean container(ContainerField container, ContainerField old) {
    var resources = container.resources();
    notRemoved(resources, old.resources(), "resource ");
    if (!container.release().atLeast(Release.V1_34) && restartsFor(container).noneMatch("memory"::equals)) {
      notLower(resources.limits().key("memory"), old.resources().limits().key("memory"));
    }
    var immutable = immutablePart(resources);
    if (container.errorCount() > 0) {
      // Kubernetes overlooks a list that is new. Here that is refused too, unless there are other errors to report.
      Stream.of(old.resources().requests(), old.resources().limits(), old.resources().claims())
          .filter(FieldValue::blank)
          .forEach(list -> immutable.putObject(list.fieldName()));
    }
    return SemanticEquality.same(immutable, immutablePart(old.resources()))
        && SemanticEquality.same(container.resizePolicy().node(), old.resizePolicy().node());
  }

  private static void notLower(FieldValue limit, FieldValue old) {
    if (limit.present() && (!old.present() || Amounts.compare(limit, old) < 0)) {
      limit.forbidden("memory limits cannot be " + (old.present() ? "decreased" : "added")
          + " unless resizePolicy is RestartContainer");
    }
  }

  private static void notRemoved(ResourceRequirementsField resources, ResourceRequirementsField old, String prefix) {
    Stream.of(resources.requests(), resources.limits()).filter(list -> !list.keys().containsAll(list.in(old).keys()))
        .forEach(list -> list.forbidden(prefix + list.fieldName() + " cannot be removed"));
  }

  /** The resources whose resize restarts the container. */
  private static Stream<String> restartsFor(ContainerField container) {
    return container.resizePolicy().stream().filter(each -> each.restartPolicy().is("RestartContainer"))
        .map(each -> each.resourceName().text());
  }

  /** Returns a copy without CPU and memory, the only resources that a resize may change. */
  private static ObjectNode immutablePart(ResourceRequirementsField resources) {
    var rest = resources.view().copy();
    for (var amounts : List.of(rest.editRequests(), rest.editLimits())) {
      amounts.keySet().removeAll(List.of("cpu", "memory"));
    }
    return rest.tree();
  }
}
