package dev.keelson.orchestrator.admission.podsecurity;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.SecurityContext;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Read access to a pod or a pod template. */
record PodView(ObjectMeta metadata, PodSpec spec) {
  static PodView of(Pod pod) {
    return new PodView(pod.metadata(), pod.spec());
  }

  List<Container> containers() {
    return Containers.all(spec);
  }

  /** Returns the names of the containers whose own security context is bad. */
  List<String> containersWhere(Predicate<SecurityContext> bad) {
    return containers().stream().filter(each -> bad.test(each.securityContext())).map(Container::name).toList();
  }

  /** Names the pod and the containers whose security context is bad; empty if there are none. */
  String offenders(Predicate<SecurityContext> bad) {
    return Wording.offenders(bad.test(security()), containersWhere(bad));
  }

  /** Returns the fields of the pod's security context that also exist in a container's. */
  SecurityContext security() {
    return SecurityContext.of(spec.securityContext().json());
  }

  /** Returns the security contexts of the pod and of each container. */
  Stream<SecurityContext> securityContexts() {
    return Stream.concat(Stream.of(security()), containers().stream().map(Container::securityContext));
  }

  boolean isForWindows() {
    return spec.os().name().equals("windows");
  }

  /** Whether the pod has its own user namespace, so that its root is not root on the node. */
  boolean hasUserNamespace() {
    return !spec.hostUsers().orElse(true);
  }
}
