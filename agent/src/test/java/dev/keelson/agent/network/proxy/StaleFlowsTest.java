package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class StaleFlowsTest {
  private static SampleCluster dns(String... endpoints) {
    return new SampleCluster()
        .service("dns", "{clusterIP: '10.96.1.1', ports: [{port: 53, nodePort: 30053, protocol: 'UDP'}]}")
        .endpoints(5353, endpoints);
  }

  private static List<String> between(SampleCluster before, SampleCluster after) {
    return StaleFlows.between(before.plans(), after.plans()).stream().map(words -> String.join(" ", words)).toList();
  }

  @Test
  void flows_to_an_endpoint_that_is_gone_are_forgotten_and_others_go_on() {
    assertEquals(List.of(
        "-D -f ipv4 -p udp --orig-port-dst 53 --orig-dst 10.96.1.1 --dst-nat 10.244.1.2",
        "-D -f ipv4 -p udp --orig-port-dst 30053 --dst-nat 10.244.1.2"),
        between(dns("10.244.1.2", "10.244.1.3"), dns("10.244.1.3", "10.244.1.4")));
  }

  @Test
  void flows_to_an_endpoint_that_still_answers_go_on() {
    assertEquals(List.of(), between(dns("10.244.1.2", "10.244.2.2", "10.244.2.3"), dns()
        .endpoint(5353, "10.244.1.2", "hints: {forZones: [{name: 'north'}]}")
        .endpoint(5353, "10.244.2.2", "hints: {forZones: [{name: 'south'}]}")
        .endpoint(5353, "10.244.2.3", "conditions: {ready: false, serving: true, terminating: true}")));
  }

  @Test
  void who_asked_in_vain_asks_anew_when_there_is_somebody() {
    assertEquals(List.of(
        "-D -f ipv4 -p udp --orig-port-dst 53 --orig-dst 10.96.1.1", "-D -f ipv4 -p udp --orig-port-dst 30053"),
        between(dns(), dns("10.244.1.3")));
  }

  @Test
  void who_asked_at_an_address_before_the_service_had_it_asks_anew() {
    var spec = "{clusterIP: '10.96.1.1', ports: [{port: 53, nodePort: 30053, protocol: 'UDP'}]}";
    assertEquals(List.of("-D -f ipv4 -p udp --orig-port-dst 53 --orig-dst 10.99.0.60"),
        between(dns("10.244.1.2"), new SampleCluster()
            .service("dns", spec, "{loadBalancer: {ingress: [{ip: '10.99.0.60'}]}}").endpoints(5353, "10.244.1.2")));
  }

  @Test
  void connections_to_an_api_server_are_not_cut_when_it_leaves() {
    var spec = "{clusterIP: '10.96.0.1', ports: [{port: 443}]}";
    assertEquals(List.of(), between(
        new SampleCluster().service("kubernetes", spec).endpoints(6443, "10.0.0.1", "10.0.0.2"),
        new SampleCluster().service("kubernetes", spec).endpoints(6443, "10.0.0.2", "10.0.0.3")));
  }

  @Test
  void connections_are_left_alone() {
    var before = new SampleCluster().service("web", "{clusterIP: '10.96.1.1', ports: [{port: 80}]}")
        .endpoints(8080, "10.244.1.2");
    assertEquals(List.of(), between(before, new SampleCluster()));
    assertEquals(List.of(), between(dns("10.244.1.2"), dns("10.244.1.2")));
  }
}
