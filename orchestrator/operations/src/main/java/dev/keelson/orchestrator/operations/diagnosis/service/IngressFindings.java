package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.networking.v1.HTTPIngressPath;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.types.networking.v1.IngressBackend;
import dev.keelson.orchestrator.types.networking.v1.IngressClass;
import dev.keelson.orchestrator.types.networking.v1.IngressServiceBackend;
import dev.keelson.orchestrator.types.networking.v1.IngressTLS;
import dev.keelson.orchestrator.types.networking.v1.ServiceBackendPort;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the Services, ports, Secrets and classes that an Ingress needs and that do not exist. */
record IngressFindings(Ingress ingress, Facts facts) {
  /** With this port name, the AWS controller reads an action from an annotation, and needs no Service. */
  private static final String ACTION = "use-annotation";

  static List<Finding> of(Ingress ingress, Facts facts) {
    var check = new IngressFindings(ingress, facts);
    return Stream.of(check.checkBackends(), check.checkSecrets(), check.checkClass()).flatMap(Function.identity())
        .map(finding -> finding.pendingUntil(References.graceEnd(ingress))).toList();
  }

  private Ref self() {
    return Ref.of(Ingress.TYPE, ingress);
  }

  private Stream<Finding> checkBackends() {
    var ruleBackends = ingress.spec().rules().stream().flatMap(rule -> rule.http().paths().stream())
        .map(HTTPIngressPath::backend);
    return Stream.concat(Stream.of(ingress.spec().defaultBackend()), ruleBackends).map(IngressBackend::service)
        .filter(backend -> backend.isPresent() && !backend.port().name().equals(ACTION)).flatMap(this::checkBackend);
  }

  private Stream<Finding> checkBackend(IngressServiceBackend backend) {
    return facts.find(Service.TYPE, ingress.namespace(), backend.name()).map(found -> checkPort(found, backend.port()))
        .orElseGet(() -> ifMissing("MissingBackend", Service.TYPE, ingress.namespace(), backend.name(), "backend"));
  }

  private Stream<Finding> checkPort(Service service, ServiceBackendPort wanted) {
    var ports = service.spec().ports().stream().map(Port::of).toList();
    boolean named = !wanted.name().isEmpty();
    if (service.spec().type() == ServiceType.EXTERNAL_NAME || ports.stream()
        .anyMatch(port -> named ? port.name().equals(wanted.name()) : port.number() == wanted.number())) {
      return Stream.empty();
    }
    var target = Ref.of(Service.TYPE, service);
    var cause = "The " + target + " has no port " + (named ? "named " + wanted.name() : wanted.number()) + ".";
    var offered = ports.stream().map(Port::toString).collect(Collectors.joining(" or "));
    return Stream.of(Finding.error("MissingBackendPort", self(), cause,
            "Add the port to the Service" + (ports.isEmpty() ? "." : ", or change the backend to " + offered + "."))
        .variant(cause).relatedTo(target).suspecting(target));
  }

  private Stream<Finding> checkSecrets() {
    return ingress.spec().tls().stream().map(IngressTLS::secretName).filter(name -> !name.isEmpty())
        .flatMap(name -> ifMissing("MissingTLSSecret", Secret.TYPE, ingress.namespace(), name, "TLS secretName"));
  }

  /** Controllers may serve an Ingress without any IngressClass; an address shows that one does. */
  private Stream<Finding> checkClass() {
    var name = ingress.spec().ingressClassName().orElse("");
    if (!name.isEmpty()) {
      return ifMissing("MissingIngressClass", IngressClass.TYPE, "", name, "ingressClassName");
    }
    if (!ingress.status().loadBalancer().ingress().isEmpty()
        || !ingress.annotation("kubernetes.io/ingress.class").isEmpty()) {
      return Stream.empty();
    }
    return facts.list(IngressClass.TYPE, "").filter(List::isEmpty).stream().map(_ -> Finding.warning(
        "MissingIngressClass", self(), "The Ingress has no address, and the cluster has no IngressClass.",
        "Install an ingress controller, for example with \"keelson addons enable ingress\"."));
  }

  private Stream<Finding> ifMissing(String code, ObjectType<?> type, String namespace, String name, String field) {
    if (!facts.isMissing(type, namespace, name)) {
      return Stream.empty();
    }
    var target = Ref.of(type, namespace, name);
    return Stream.of(Finding.error(code, self(), "The " + target + " does not exist.",
            "Create it, or correct the " + field + " of the Ingress" + References.didYouMean(facts, type, target) + ".")
        .variant(name).relatedTo(target).suspecting(target));
  }
}
