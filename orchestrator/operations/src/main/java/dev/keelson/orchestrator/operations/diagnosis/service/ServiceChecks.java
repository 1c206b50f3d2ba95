package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.ConsoleTab;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.operations.diagnosis.service.Step.State;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServicePort;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.view.AnyCondition;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks Services and Ingresses. For a healthy Service, it reads only one pod and one EndpointSlice. */
public final class ServiceChecks {
  private static final Duration ADDRESS_GRACE = Duration.ofMinutes(1);
  /** Pods may pull large images. Pods that fail get their own findings earlier. */
  private static final Duration READY_GRACE = Duration.ofMinutes(5);
  private static final int PODS_MAX = 20;

  private ServiceChecks() {}

  public static List<Check<?>> all() {
    return List.of(
        new Check<>(Service.TYPE, ServiceChecks::needsPods, ServiceChecks::checkPods),
        new Check<>(Service.TYPE, service -> !service.isDeleting()
            && service.spec().type() == ServiceType.LOAD_BALANCER, ServiceChecks::checkLoadBalancer),
        new Check<>(Ingress.TYPE, ingress -> !ingress.isDeleting(), IngressFindings::of));
  }

  /** False if the user may not list EndpointSlices. */
  public static boolean lacksReadyEndpoints(Service service, Facts facts) {
    var own = LabelSelector.ofLabels(Map.of("kubernetes.io/service-name", service.name()));
    return facts.select(EndpointSlice.TYPE, service.namespace(), own)
        .filter(slices -> slices.stream().flatMap(Endpoint::in).noneMatch(Endpoint::ready)).isPresent();
  }

  /** The Deployments whose pods the Service selects, in their current or an earlier revision. */
  public static List<Ref> deployments(Service service, Facts facts) {
    var selector = LabelSelector.ofLabels(service.spec().selector());
    return selector.isEverything() ? List.of() : facts.select(ReplicaSet.TYPE, service.namespace(), selector)
        .orElse(List.of()).stream().map(revision -> facts.topOwner(ReplicaSet.TYPE, revision)).toList();
  }

  private static boolean needsPods(Service service) {
    var path = ServiceFacts.of(service);
    return !service.isDeleting() && path.hasSelector() && AddressSteps.withoutEndpoints(path).isEmpty();
  }

  private static List<Finding> checkPods(Service service, Facts facts) {
    var selected = facts.select(Pod.TYPE, service.namespace(), LabelSelector.ofLabels(service.spec().selector()));
    if (selected.isEmpty()) {
      return List.of();
    }
    var pods = selected.get();
    if (live(pods).findAny().isEmpty()) {
      return new EmptySelection(service, facts).finding().stream().toList();
    }
    var ports = service.spec().ports().stream().flatMap(port -> checkTargetPort(service, port, pods, facts)).toList();
    return ports.isEmpty() && lacksReadyEndpoints(service, facts)
        ? List.of(unready(service, live(pods).limit(PODS_MAX).toList(), facts)) : ports;
  }

  private static Stream<Pod> live(List<Pod> pods) {
    return pods.stream().filter(pod -> !PodPhases.isTerminal(pod) && !pod.isDeleting());
  }

  /** One pod with the port is enough, because a rollout may be adding it. */
  private static Stream<Finding> checkTargetPort(Service service, ServicePort port, List<Pod> pods, Facts facts) {
    var path = ServiceFacts.of(service);
    boolean named = port.targetPort().isText();
    // Declaring a port is optional, and the clients of a headless Service choose the number themselves.
    if ((!named && path.isHeadless()) || live(pods).map(Port::declared).anyMatch(declared ->
        (!named && declared.isEmpty()) || declared.stream().anyMatch(each -> each.isTargetOf(port)))) {
      return Stream.empty();
    }
    var sample = live(pods).limit(PODS_MAX).toList();
    var step = SelectorSteps.targetPort(path, port, sample.stream().map(Port::declared).toList());
    var self = Ref.of(Service.TYPE, service);
    var remedy = step.remedies().getFirst().text();
    var finding = step.state() == State.BROKEN ? Finding.error("WrongTargetPort", self, step.summary() + ".", remedy)
        : Finding.warning("WrongTargetPort", self, step.summary() + ".", remedy);
    return Stream.of(finding.variant(port.name()).lookAt(ConsoleTab.why(self)).suspecting(owners(sample, facts))
        .pendingUntil(References.graceEnd(service)));
  }

  private static Finding unready(Service service, List<Pod> pods, Facts facts) {
    var self = Ref.of(Service.TYPE, service);
    var refs = pods.stream().map(pod -> Ref.of(Pod.TYPE, pod)).toList();
    var owners = owners(pods, facts);
    var changed = pods.stream().map(pod -> pod.status().condition("Ready").flatMap(AnyCondition::lastTransitionTime)
        .orElseGet(() -> References.creationTime(pod)));
    var latest = Stream.concat(changed, Stream.of(References.creationTime(service))).max(Comparator.naturalOrder());
    return Finding.warning("NoReadyEndpoints", self, "Pods match the selector, but none of them is a ready endpoint.",
            "Check why the pods are not ready, starting with " + pods.getFirst().name() + ".")
        .lookAt(ConsoleTab.why(self)).relatedTo(refs).suspecting(owners).consequenceOf(refs).consequenceOf(owners)
        .pendingUntil(latest.orElseThrow().plus(READY_GRACE));
  }

  private static List<Ref> owners(List<Pod> pods, Facts facts) {
    return pods.stream().map(pod -> facts.topOwner(Pod.TYPE, pod)).toList();
  }

  private static List<Finding> checkLoadBalancer(Service service, Facts facts) {
    var step = AddressSteps.loadBalancer(ServiceFacts.of(service));
    if (step.state() != State.BROKEN) {
      return List.of();
    }
    boolean poolIsFull = facts.events(service).stream().anyMatch(event -> event.reason().equals("AllocationFailed"));
    if (!poolIsFull && !service.label("keelson.dev/addon").isEmpty()) {
      return List.of(); // without a pool, the ingress add-on is meant to be used through its node ports
    }
    var self = Ref.of(Service.TYPE, service);
    return List.of(Finding.warning("LoadBalancerPending", self,
            step.summary() + (poolIsFull ? ", because the pool has no free one that fits." : "."),
            step.remedies().getFirst().text())
        .lookAt(ConsoleTab.why(self)).pendingUntil(References.creationTime(service).plus(ADDRESS_GRACE)));
  }
}
