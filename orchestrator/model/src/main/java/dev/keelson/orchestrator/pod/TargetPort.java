package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.ContainerPort;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import java.util.OptionalInt;

/** Resolves a Service port's {@code targetPort} for a pod. */
public final class TargetPort {
  private TargetPort() {}

  /** Returns empty if the target is a name that the pod does not have. */
  public static OptionalInt of(ServicePort port, Pod pod) {
    var target = port.targetPort();
    if (!target.isText()) {
      return OptionalInt.of(target.intValue() == 0 ? port.port() : target.intValue());
    }
    return Containers.appsAndSidecars(pod.spec()).stream().flatMap(container -> container.ports().stream())
        .filter(each -> each.name().equals(target.toString())
            && each.protocol().orElse(Protocol.TCP) == port.protocol().orElse(Protocol.TCP))
        .mapToInt(ContainerPort::containerPort).findFirst();
  }
}
