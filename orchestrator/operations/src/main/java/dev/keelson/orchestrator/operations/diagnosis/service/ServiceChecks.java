package dev.keelson.orchestrator.operations.diagnosis.service;

import dev.keelson.orchestrator.object.SliceLabels;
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
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceType;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import dev.keelson.orchestrator.types.networking.v1.Ingress;
import dev.keelson.orchestrator.view.AnyCondition;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks Services and Ingresses. For a healthy Service, it reads only a sample of its pods. */
public final class ServiceChecks {
  private static final Duration ADDRESS_GRACE = Duration.ofMinutes(1);
  /** Pods may pull large images. Pods that fail get their own findings earlier. */
  private static final Duration READY_GRACE = Duration.ofMinutes(5);
  private static final int PODS_MAX = 20;

  private ServiceChecks() {}

  public static List<Check<?>> all() {
    List<Check<?>> own = List.of(
        new Check<>(Service.TYPE, ServiceChecks::needsPods, ServiceChecks::checkPods),
        new Check<>(Service.TYPE, service -> !service.isDeleting()
            && service.spec().type() == ServiceType.LOAD_BALANCER, ServiceChecks::checkLoadBalancer),
        new Check<>(Ingress.TYPE, ingress -> !ingress.isDeleting(), IngressFindings::of),
        new Check<>(Service.TYPE, service -> !checkAlias(service).isEmpty(), (service, _) -> checkAlias(service)),
        new Check<>(Service.TYPE, service -> !service.isDeleting() && service.spec().selector().isEmpty()
            && service.spec().type() != ServiceType.EXTERNAL_NAME, ServiceChecks::checkManualEndpoints),
        new Check<>(StatefulSet.TYPE, GoverningService::concerns, GoverningService::examine));
    return Stream.of(own, PolicyChecks.all(), ClientChecks.all()).flatMap(List::stream).toList();
  }

  /** False if the user may not list EndpointSlices. */
  public static boolean lacksReadyEndpoints(Service service, Facts facts) {
    return slices(service, facts)
        .filter(slices -> slices.stream().flatMap(Endpoint::in).noneMatch(Endpoint::ready)).isPresent();
  }

  private static Optional<List<EndpointSlice>> slices(Service service, Facts facts) {
    return facts.select(EndpointSlice.TYPE, service.namespace(),
        LabelSelector.ofLabels(Map.of(SliceLabels.SERVICE_NAME, service.name())));
  }

  /** The Deployments whose pods the Service selects, in their current or an earlier revision. */
  public static List<Ref> deployments(Service service, Facts facts) {
    var selector = LabelSelector.ofLabels(service.spec().selector());
    return selector.isEverything() ? List.of() : facts.select(ReplicaSet.TYPE, service.namespace(), selector)
        .orElse(List.of()).stream().map(revision -> facts.topOwner(ReplicaSet.TYPE, revision)).toList();
  }

  static boolean needsPods(Service service) {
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
    var sample = live(facts.samplePods(service.namespace(), LabelSelector.ofLabels(service.spec().selector())))
        .toList();
    var ports = service.spec().ports().stream().filter(_ -> !sample.isEmpty())
        .flatMap(port -> new TargetPorts(service, port, sample, facts).finding().stream()).toList();
    return ports.isEmpty() && lacksReadyEndpoints(service, facts)
        ? List.of(unready(service, live(pods).limit(PODS_MAX).toList(), facts)) : ports;
  }

  static Stream<Pod> live(List<Pod> pods) {
    return pods.stream().filter(pod -> !PodPhases.isTerminal(pod) && !pod.isDeleting());
  }

  private static List<Finding> checkAlias(Service service) {
    return AddressSteps.withoutEndpoints(ServiceFacts.of(service)).filter(step -> step.state() == State.BROKEN).stream()
        .map(step -> Finding.warning("InvalidExternalName", Ref.of(Service.TYPE, service), step.summary() + ".",
            step.remedies().getFirst().text())).toList();
  }

  /** A proxy pairs the ports of a Service and of its own endpoints by their names. */
  private static List<Finding> checkManualEndpoints(Service service, Facts facts) {
    var slices = slices(service, facts);
    var endpoints = slices.orElse(List.of()).stream().flatMap(Endpoint::in).toList();
    var path = ServiceFacts.of(service);
    var step = EndpointSteps.slices(
        new ServiceFacts(service, Optional.empty(), slices, path.namespace(), Optional.empty()), endpoints);
    return endpoints.isEmpty() || step.state() != State.BROKEN ? List.of()
        : List.of(Finding.warning("WrongTargetPort", Ref.of(Service.TYPE, service), step.summary() + "; they have "
            + endpoints.getFirst().ports().stream().map(Port::toString).collect(Collectors.joining(", ")) + ".",
            step.remedies().getFirst().text()).pendingUntil(References.graceEnd(service)));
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
    var failure = facts.events(service).stream().filter(event -> event.reason().equals("AllocationFailed"))
        .reduce((_, last) -> last);
    boolean poolIsFull = failure.isPresent();
    if (!poolIsFull && !service.label("keelson.dev/addon").isEmpty()) {
      return List.of(); // without a pool, the ingress add-on is meant to be used through its node ports
    }
    var self = Ref.of(Service.TYPE, service);
    return List.of(Finding.warning("LoadBalancerPending", self,
            step.summary() + (poolIsFull ? ", because the pool has no free one that fits." : "."),
            step.remedies().getFirst().text()).quoting(failure.orElse(Event.ABSENT))
        .lookAt(ConsoleTab.why(self)).pendingUntil(References.creationTime(service).plus(ADDRESS_GRACE)));
  }
}
