package dev.keelson.orchestrator.controller.balancer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BalancerControllerTest {
  @TempDir
  private Path directory;

  private LiveApi api;
  private ApiClient client;
  private BalancerController controller;

  @BeforeEach
  void start() {
    api = LiveApi.start(directory);
    client = api.admin();
    controller = new BalancerController(
        api.context("service-controller", 1), AddressPool.parse(List.of("10.0.0.8-10.0.0.9")));
  }

  @AfterEach
  void end() {
    api.close();
  }

  private Outcome service(String name, String more) {
    client.create(ResourceTypes.SERVICES, "default", Yaml.object("metadata: {name: " + name
        + ", namespace: default}\nspec: {type: LoadBalancer, ports: [{port: 80}]" + more + "}"));
    return reconcile(name);
  }

  /** As the informer knows the service as the server has it. */
  private Outcome reconcile(String name) {
    var services = api.informers().of(ResourceTypes.SERVICES);
    new Eventually(api, ResourceTypes.SERVICES).that(() -> "not heard: " + name, () -> services.get(key(name))
        .map(known -> known.at("/metadata/resourceVersion"))
        .equals(Optional.of(client.get(ResourceTypes.SERVICES, key(name)).at("/metadata/resourceVersion"))));
    return controller.reconcile(key(name));
  }

  private static ObjectKey key(String name) {
    return new ObjectKey("default", name);
  }

  private String addresses(String name) {
    return client.get(ResourceTypes.SERVICES, key(name)).at("/status/loadBalancer/ingress").valueStream()
        .map(ingress -> ingress.path("ip").asText()).collect(Collectors.joining(" "));
  }

  @Test
  void each_service_has_its_own_address_until_it_needs_none() {
    assertEquals(Outcome.SETTLED, service("one", ""));
    assertEquals(Outcome.SETTLED, service("two", ""));
    assertEquals("10.0.0.8", addresses("one"));
    assertEquals("10.0.0.9", addresses("two"));
    assertTrue(service("three", "") instanceof Outcome.CheckAgainAfter, "there is no third");
    assertEquals("", addresses("three"));
    client.patch(ResourceTypes.SERVICES, key("one"), Patch.merge(Yaml.object("spec: {type: ClusterIP}")));
    reconcile("one");
    assertEquals("", addresses("one"));
    reconcile("one");
    assertEquals(Outcome.SETTLED, reconcile("three"));
    assertEquals("10.0.0.8", addresses("three"));
  }

  @Test
  void a_disabled_load_balancer_takes_its_addresses_back_and_gives_none() {
    service("one", "");
    controller = new BalancerController(api.context("service-controller", 1), AddressPool.parse(List.of()));
    assertEquals(Outcome.SETTLED, reconcile("one"));
    assertEquals(Outcome.SETTLED, service("two", ""));
    assertEquals("", addresses("one") + addresses("two"));
  }

  @Test
  void a_service_may_ask_for_its_address_and_for_another_balancer() {
    service("asking", ", loadBalancerIP: 10.0.0.9");
    assertEquals("10.0.0.9", addresses("asking"));
    assertTrue(service("late", ", loadBalancerIP: 10.0.0.9") instanceof Outcome.CheckAgainAfter);
    service("other", ", loadBalancerClass: example.com/other");
    assertEquals("", addresses("other"));
  }

  @Test
  void a_pool_may_have_addresses_of_both_kinds() {
    var pool = AddressPool.parse(List.of("10.0.0.9", "fd00:0:0::ffff/112", "fd00::1:0-fd00::1:1"));
    assertEquals("fd00::", pool.firstFree(true, Set.of()).orElseThrow());
    assertEquals("fd00::1", pool.firstFree(true, Set.of("fd00::")).orElseThrow());
    assertTrue(pool.contains("FD00:0:0:0::1:1") && !pool.contains("fd00::1:2"));
    assertEquals(Optional.empty(), pool.firstFree(false, Set.of("10.0.0.9")));
  }

  @Test
  void a_pool_is_ranges_blocks_and_single_addresses() {
    var pool = AddressPool.parse(List.of("10.0.0.9", "10.0.0.254-10.0.1.1", "10.9.9.9/31"));
    assertEquals("10.0.0.254", pool.firstFree(false, Set.of("10.0.0.9")).orElseThrow());
    assertEquals("10.9.9.8",
        pool.firstFree(false, Set.of("10.0.0.9", "10.0.0.254", "10.0.0.255", "10.0.1.0", "10.0.1.1")).orElseThrow());
    assertTrue(pool.contains("10.9.9.9") && !pool.contains("10.9.9.10") && !pool.contains("fd00::1"));
    assertEquals(Optional.empty(), pool.firstFree(true, Set.of()));
    for (var wrong : List.of("", "10.0.0.9-10.0.0.8", "10.0.0.0/33", "fd00::2-fd00::1", "10.0.0.1-fd00::1", "web",
        "10.0.0.0/x", "fd00::/129", "fd00::/-1")) {
      assertThrows(IllegalArgumentException.class, () -> AddressPool.parse(List.of(wrong)), wrong);
    }
  }
}
