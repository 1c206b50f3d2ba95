package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.EnvVarSource;
import dev.keelson.orchestrator.types.core.v1.HTTPGetAction;
import dev.keelson.orchestrator.types.core.v1.ObjectFieldSelector;
import dev.keelson.orchestrator.types.core.v1.Probe;
import dev.keelson.orchestrator.types.core.v1.Protocol;
import dev.keelson.orchestrator.types.core.v1.PullPolicy;
import dev.keelson.orchestrator.types.core.v1.ResourceFieldSelector;
import dev.keelson.orchestrator.types.core.v1.TerminationMessagePolicy;
import dev.keelson.orchestrator.types.core.v1.URIScheme;

/** The defaults of containers, including init and ephemeral ones. */
final class ContainerDefaults {
  private ContainerDefaults() {}

  static void container(Container container) {
    container.ports().forEach(port -> port.setProtocolIfUnset(Protocol.TCP));
    container.env().forEach(variable -> variable.valueFrom().toOptional().ifPresent(ContainerDefaults::source));
    ResourceDefaults.requirements(container.editResources());
    container.livenessProbe().toOptional().ifPresent(ContainerDefaults::probe);
    container.readinessProbe().toOptional().ifPresent(ContainerDefaults::probe);
    container.startupProbe().toOptional().ifPresent(ContainerDefaults::probe);
    container.lifecycle().postStart().httpGet().toOptional().ifPresent(ContainerDefaults::httpGet);
    container.lifecycle().preStop().httpGet().toOptional().ifPresent(ContainerDefaults::httpGet);
    container.setTerminationMessagePathIfUnset("/dev/termination-log");
    container.setTerminationMessagePolicyIfUnset(TerminationMessagePolicy.FILE);
    if (container.imagePullPolicy() == PullPolicy.UNSET) {
      container.setImagePullPolicy(ImageName.pullPolicy(container.image()));
    }
  }

  private static void source(EnvVarSource source) {
    references(source.fieldRef(), source.resourceFieldRef());
    source.fileKeyRef().toOptional().ifPresent(file -> file.setOptionalIfUnset(false));
  }

  /** Defaults the downward API references of an environment variable or a volume. */
  static void references(ObjectFieldSelector field, ResourceFieldSelector resource) {
    if (field.isPresent()) {
      field.setApiVersionIfUnset("v1");
    }
    if (resource.isPresent() && resource.divisorText().isEmpty()) {
      resource.setDivisorText("0");
    }
  }

  private static void probe(Probe probe) {
    probe.httpGet().toOptional().ifPresent(ContainerDefaults::httpGet);
    if (probe.hasGrpc() && !probe.grpc().hasService()) {
      probe.grpc().setService("");
    }
    probe.setTimeoutSecondsIfUnset(1);
    probe.setPeriodSecondsIfUnset(10);
    probe.setSuccessThresholdIfUnset(1);
    probe.setFailureThresholdIfUnset(3);
  }

  private static void httpGet(HTTPGetAction get) {
    get.setPathIfUnset("/");
    get.setSchemeIfUnset(URIScheme.HTTP);
  }
}
