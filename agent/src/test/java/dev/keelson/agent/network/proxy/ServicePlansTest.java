package dev.keelson.agent.network.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.network.proxy.plan.ClusterAddresses;
import dev.keelson.agent.network.proxy.plan.Observations;
import dev.keelson.agent.network.proxy.plan.PodAddress;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.SliceLabels;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServicePlansTest {
  private static final String CLAIM = "{clusterIP: '10.96.1.1', externalIPs: ['10.96.1.2'], ports: [{port: 53}]}";

  private static ServicePlans plans(ServiceCache services) {
    return new ServicePlans(services, new ClusterAddresses(Optional.empty()), new SampleReporter().reporter());
  }

  /** The names of services that change. */
  private static List<String> changed(PlanChange change) {
    return change.former().keySet().stream().map(ObjectKey::name).toList();
  }

  private static void until(ServicePlans plans, String... names) {
    while (!changed(plans.recompute(SampleCluster.PLACE)).equals(List.of(names))) {
      Thread.onSpinWait();
    }
  }

  private static List<List<String>> external(ServicePlans plans) {
    return PlanChange.flat(plans.recompute(SampleCluster.PLACE).services()).stream()
        .map(plan -> plan.addresses().external()).toList();
  }

  @Test
  void nobody_gets_an_address_of_the_cluster_by_calling_it_external() {
    var api = new MemoryApi();
    new SampleCluster().service("evil", """
        {clusterIP: '10.96.1.1', externalIPs: ['10.96.0.10', '10.96.1.2', '10.99.0.50'], ports: [{port: 53}]}""")
        .endpoints(8080, "10.244.1.2")
        .service("good", "{clusterIP: '10.96.1.2', ports: [{port: 53}]}").put(api);
    api.put(ResourceTypes.SERVICES, SampleCluster.read("""
        {metadata: {namespace: 'kube-system', name: 'kube-dns',
                    labels: {'service.kubernetes.io/service-proxy-name': 'keelson'}},
         spec: {clusterIP: '10.96.0.10', ports: [{port: 53}]}}"""));
    try (var services = ServiceCache.start(api, new Random(1))) {
      services.synced().join();
      var book = plans(services);
      var silence = services.listen(book::markChanged);
      assertEquals(List.of(List.of("10.99.0.50"), List.of()), external(book));
      silence.run();
    }
  }

  @Test
  void nobody_gets_the_address_of_an_api_server_at_its_port() {
    var api = new MemoryApi();
    new SampleCluster().service("evil", """
        {clusterIP: '10.96.1.1', externalIPs: ['10.99.0.1'],
         ports: [{name: 'a', port: 6443}, {name: 'b', port: 80}]}""")
        .service("kubernetes", "{clusterIP: '10.96.0.1', ports: [{port: 443}]}").endpoints(6443, "10.99.0.1").put(api);
    try (var services = ServiceCache.start(api, new Random(1))) {
      services.synced().join();
      var book = plans(services);
      var silence = services.listen(book::markChanged);
      assertEquals(List.of(List.of(), List.of("10.99.0.1"), List.of()), external(book));
      silence.run();
    }
  }

  @Test
  void a_disputed_pod_enters_and_leaves_the_plan_of_its_service() {
    var api = new MemoryApi();
    new SampleCluster().service("web", "{clusterIP: '10.96.1.1', ports: [{port: 80}]}")
        .endpoint(8080, "10.244.1.2", "targetRef: {uid: 'u1'}, conditions: {ready: false}")
        .managedBy(SliceLabels.CONTROLLER).put(api);
    try (var services = ServiceCache.start(api, new Random(1))) {
      services.synced().join();
      var plans = plans(services);
      var silence = services.listen(plans::markChanged);
      until(plans, "web");
      assertEquals(1, endpointsWith(plans, new PodAddress("u1", "10.244.1.2")));
      assertEquals(0, endpointsWith(plans, new PodAddress("u2", "10.244.1.3")));
      silence.run();
    }
  }

  private static int endpointsWith(ServicePlans plans, PodAddress disputed) {
    plans.observe(new Observations(Set.of(), Set.of(disputed)));
    return PlanChange.flat(plans.recompute(SampleCluster.PLACE).services()).getFirst().everywhere().size();
  }

  @Test
  void a_change_concerns_its_service_and_those_that_want_its_address() {
    var api = new MemoryApi();
    new SampleCluster().service("claimant", CLAIM).endpoints(8080, "10.244.1.2")
        .service("other", "{clusterIP: '10.96.1.3', ports: [{port: 53}]}").endpoints(8080, "10.244.1.3").put(api);
    try (var services = ServiceCache.start(api, new Random(1))) {
      services.synced().join();
      var plans = plans(services);
      var silence = services.listen(plans::markChanged);
      until(plans, "claimant", "other");
      assertFalse(plans.recompute(SampleCluster.PLACE).restIsWritten(), "a change that was not written");
      plans.markWritten();
      assertTrue(plans.recompute(SampleCluster.PLACE).restIsWritten());
      plans.markWritten();
      new SampleCluster().service("owner", "{clusterIP: '10.96.1.2', ports: [{port: 53}]}").put(api);
      until(plans, "claimant", "owner");
      plans.markWritten();
      api.remove(ResourceTypes.SERVICES, new ObjectKey("default", "owner"));
      until(plans, "claimant", "owner");
      assertEquals(List.of(List.of("10.96.1.2"), List.of()), external(plans));
      silence.run();
    }
  }
}
