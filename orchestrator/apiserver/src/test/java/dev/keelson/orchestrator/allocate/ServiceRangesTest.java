package dev.keelson.orchestrator.allocate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.networking.v1.ServiceCIDR;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Allocation from ServiceCIDRs. */
class ServiceRangesTest {
  private static final String FLAG = "10.96.0.0/30";

  private final FakeLedger ledger = new FakeLedger();
  private final List<ObjectNode> cached = new ArrayList<>();
  private final List<ObjectNode> stored = new ArrayList<>();
  private final ServiceAllocator allocator = allocator(ServiceRanges.of(FLAG)
        .withServiceCidrs(() -> ServiceCIDR.TYPE.views(cached), () -> ServiceCIDR.TYPE.views(stored)));

  private ServiceAllocator allocator(ServiceRanges ranges) {
    return new ServiceAllocator(ledger, ranges, "30000-30009", new SplittableRandom(1),
        InstantSource.fixed(Instant.EPOCH));
  }

  private void add(String serviceCidr) {
    cached.add(Yaml.object(serviceCidr));
    stored.add(Yaml.object(serviceCidr));
  }

  private static ObjectNode service(String address) {
    return Yaml.object("{metadata: {namespace: default, name: s}, spec: {clusterIP: '" + address + "'}}");
  }

  /** The address that it gets, or the end of the refusal. */
  private static String create(ServiceAllocator server, String address) {
    var service = service(address);
    CarryOver.normalize(Service.of(service));
    try {
      server.create(Service.of(service), false).commit();
      return service.at("/spec/clusterIP").asText();
    } catch (Refusal refusal) {
      return refusal.text().replaceFirst(".*: ", "");
    }
  }

  @Test
  void every_address_of_overlapping_ranges_is_given_once_also_beside_a_server_that_knows_only_the_flag() {
    add("{metadata: {name: wider}, spec: {cidrs: [10.96.0.0/29]}}");
    add("{metadata: {name: other}, spec: {cidrs: [10.7.0.0/30, 'fd00::/64']}}");
    add("{metadata: {name: tiny}, spec: {cidrs: [10.8.0.1/32]}}");
    var older = allocator(ServiceRanges.of(FLAG));
    var given = new ArrayList<>(List.of(create(older, "")));
    while (given.size() < 8) {
      given.add(create(allocator, ""));
    }
    assertEquals(List.of("10.7.0.1", "10.7.0.2", "10.96.0.1", "10.96.0.2", "10.96.0.3", "10.96.0.4", "10.96.0.5",
        "10.96.0.6"), given.stream().sorted().toList());
    assertEquals("range is full", create(allocator, ""));
    assertEquals("range is full", create(older, ""));
  }

  @Test
  void a_range_is_usable_before_the_cache_has_it() {
    stored.add(Yaml.object("{metadata: {name: new}, spec: {cidrs: [10.7.0.0/16]}}"));
    assertEquals("10.7.3.4", create(allocator, "10.7.3.4"));
    assertEquals("the provided network does not match the current range", create(allocator, "10.8.3.4"));
  }

  @Test
  void ranges_that_are_deleted_or_not_ready_give_no_addresses() {
    add("{metadata: {name: kubernetes, deletionTimestamp: '2026-01-01T00:00:00Z'}, spec: {cidrs: [" + FLAG + "]}}");
    add("{metadata: {name: b}, spec: {cidrs: [10.7.0.0/24]}, status: {conditions: [{type: Ready, status: 'False'}]}}");
    assertEquals("no ServiceCIDR with an IPv4 range is ready; create one", create(allocator, ""));
    assertEquals("the provided network does not match the current range", create(allocator, "10.7.0.1"));
    assertEquals("the provided network does not match the current range", create(allocator, "10.96.0.2"));
    assertEquals("10.96.0.1", create(allocator, "10.96.0.1"), "the Service kubernetes can always be created");
  }

  @Test
  void a_range_may_be_larger_than_the_flag_allows() {
    add("{metadata: {name: kubernetes, deletionTimestamp: '2026-01-01T00:00:00Z'}}");
    add("{metadata: {name: huge}, spec: {cidrs: ['fd00:7::/64']}}");
    var six = allocator(ServiceRanges.of("fd00:96::/112")
        .withServiceCidrs(() -> ServiceCIDR.TYPE.views(cached), () -> ServiceCIDR.TYPE.views(stored)));
    assertTrue(create(six, "").startsWith("fd00:7::"));
    assertEquals("fd00:7::1:2:3:4", create(six, "fd00:7::1:2:3:4"));
  }

  @Test
  void an_address_of_a_user_stays_blocked_through_repairs() {
    assertTrue(ledger.create("ipaddresses/10.96.0.2",
        Yaml.object("{metadata: {name: 10.96.0.2}, spec: {parentRef: {resource: gateways, name: g}}}")));
    var repair = allocator.repair();
    for (int round = 0; round < 3; round++) {
      assertEquals(new Repair.Repaired(0, 0, 0), repair.run(List::of));
    }
    assertEquals("provided IP is already allocated", create(allocator, "10.96.0.2"));
  }

  @Test
  void a_repair_records_an_address_outside_of_all_ranges_and_nothing_for_a_headless_service() {
    assertEquals(new Repair.Repaired(1, 0, 0),
        allocator.repair().run(() -> Service.TYPE.views(List.of(service("10.7.0.1"), service("None")))));
    add("{metadata: {name: later}, spec: {cidrs: [10.7.0.0/24]}}");
    assertEquals("provided IP is already allocated", create(allocator, "10.7.0.1"));
  }

  @Test
  void the_port_for_health_checks_is_not_also_a_node_port() {
    var service = Yaml.object("{metadata: {name: s}, spec: {type: LoadBalancer, externalTrafficPolicy: Local,"
        + " healthCheckNodePort: 30001, ports: [{port: 1, nodePort: 30001}]}}");
    var refusal = assertThrows(Refusal.class, () -> allocator.create(Service.of(service), false));
    assertTrue(refusal.text().endsWith("NodePort 30001: provided port is already allocated"), refusal.text());
  }

  @Test
  void a_preview_takes_nothing_and_only_a_dry_run_ignores_the_range_of_node_ports() {
    var text = "{metadata: {name: s}, spec: {type: NodePort, ports: [{port: 1, nodePort: 80}, {port: 2}]}}";
    var refusal = assertThrows(Refusal.class,
        () -> allocator.preview(Service.of(Yaml.object(text)), Optional.empty(), false));
    assertTrue(refusal.text().endsWith("The range of valid ports is 30000-30009"), refusal.text());
    var service = Yaml.object(text);
    allocator.preview(Service.of(service), Optional.empty(), true);
    assertEquals(81, service.at("/spec/ports/1/nodePort").asInt());
    allocator.preview(Service.of(Yaml.object(text.replace("80", "30001"))), Optional.empty(), false);
    assertEquals(List.of(), ledger.list(""));
  }
}
