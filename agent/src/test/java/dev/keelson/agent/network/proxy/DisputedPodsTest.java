package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.proxy.plan.Observations;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pod {@code u1} runs on this node, and its slice says that it is not ready. */
final class DisputedPodsTest {
  private static final String OWN = "10.244.1.2";
  private static final String REMOTE = "10.244.2.2";
  private static final String CONTROLLER = "endpointslice-controller.k8s.io";

  private final DisputedPods disputed = new DisputedPods();

  @Test
  void a_marked_pod_is_used_while_the_agent_finds_it_ready() {
    disputed.marked("u1");
    assertEquals(List.of(), used(service("ready: false")), "the agent has no verdict yet");
    disputed.reported("u1", status(OWN, "True"));
    assertEquals(List.of(OWN), used(service("ready: false")));
    disputed.reported("u1", status(OWN, "False"));
    assertEquals(List.of(), used(service("ready: false")));
    disputed.reported("u1", status(OWN, "True"));
    assertEquals(List.of(OWN), used(service("ready: false")), "the API has received neither report");
    disputed.settled("u1");
    assertEquals(List.of(), used(service("ready: false")));
  }

  @Test
  void pods_that_nobody_has_marked_cause_no_work() {
    var changes = new AtomicInteger();
    disputed.onChange(changes::incrementAndGet);
    disputed.reported("u1", status(OWN, "True"));
    assertEquals(0, changes.get());
    disputed.marked("u1");
    assertEquals(1, changes.get());
    disputed.forget("u1");
    assertEquals(2, changes.get());
  }

  @Test
  void other_endpoints_come_first_while_they_are_reachable() {
    dispute("u1", OWN);
    var cluster = service("ready: false").endpoints(8080, REMOTE);
    assertEquals(List.of(REMOTE), used(cluster));
    assertEquals(List.of(OWN), used(cluster, "10.244.2.0/24"));
  }

  @Test
  void local_traffic_has_no_other_endpoint() {
    dispute("u1", OWN);
    var plan = service("ready: false").endpoints(8080, REMOTE)
        .plans(SampleCluster.PLACE, new Observations(Set.of(), disputed.addresses())).getFirst();
    assertEquals(List.of(OWN), plan.here().stream().map(ProxyEndpoint::address).toList());
    assertEquals(2, plan.answering().size());
  }

  @Test
  void terminating_pods_and_the_slices_of_other_authors_are_respected() {
    dispute("u1", OWN);
    assertEquals(List.of(), used(service("ready: false, terminating: true")));
    assertEquals(List.of(), used(service("ready: false").managedBy("example.com")));
  }

  @ParameterizedTest
  @CsvSource({"u1, 10.244.1.3", "u2, 10.244.1.2"})
  void an_address_that_the_pod_no_longer_has_is_not_used(String uid, String address) {
    dispute(uid, address);
    assertEquals(List.of(), used(service("ready: false")));
  }

  @ParameterizedTest
  @CsvSource({"True, True, 1", "False, True, 0", "True, False, 0"})
  void the_verdict_of_the_previous_agent_holds_before_the_first_report(String containers, String gate, int endpoints) {
    disputed.inherited(Pod.of(SampleCluster.read("""
        {metadata: {uid: 'u1'}, spec: {readinessGates: [{conditionType: 'gate'}]},
         status: {podIPs: [{ip: '%s'}], conditions: [{type: 'Ready', status: 'False'},
           {type: 'ContainersReady', status: '%s'}, {type: 'gate', status: '%s'}]}}"""
        .formatted(OWN, containers, gate))));
    assertEquals(endpoints, used(service("ready: false")).size());
  }

  private void dispute(String uid, String address) {
    disputed.marked(uid);
    disputed.reported(uid, status(address, "True"));
  }

  private static PodStatus status(String address, String ready) {
    return PodStatus.of(SampleCluster.read(
        "{podIPs: [{ip: '%s'}], conditions: [{type: 'Ready', status: '%s'}]}".formatted(address, ready)));
  }

  private static SampleCluster service(String conditions) {
    return new SampleCluster().service("web", "{clusterIP: '10.96.1.1', ports: [{port: 80}]}")
        .endpoint(8080, OWN, "targetRef: {kind: 'Pod', uid: 'u1'}, conditions: {" + conditions + "}")
        .managedBy(CONTROLLER);
  }

  private List<String> used(SampleCluster cluster, String... unreachable) {
    Set<Network> networks = Stream.of(unreachable).map(text -> Network.parse(text).orElseThrow())
        .collect(Collectors.toSet());
    return cluster.plans(SampleCluster.PLACE, new Observations(networks, disputed.addresses())).getFirst().everywhere()
        .stream().map(ProxyEndpoint::address).toList();
  }
}
