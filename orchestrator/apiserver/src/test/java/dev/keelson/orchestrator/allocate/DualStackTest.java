package dev.keelson.orchestrator.allocate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Services of a cluster that has addresses of both families, IPv4 first. */
class DualStackTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final FakeLedger ledger = new FakeLedger();
  private final ServiceAllocator allocator = new ServiceAllocator(ledger,
      ServiceRanges.of("10.96.0.0/12, fd00:96::/112"),
      "30000-32767", RandomGeneratorFactory.of("L64X128MixRandom").create(1), InstantSource.fixed(Instant.EPOCH));

  private static ObjectNode service(String spec) {
    try {
      return (ObjectNode) JSON.readTree(
          "{'metadata':{'namespace':'default','name':'web'},'spec':%s}".formatted(spec).replace('\'', '"'));
    } catch (JsonProcessingException broken) {
      throw new IllegalArgumentException(spec, broken);
    }
  }

  private ObjectNode create(String spec) {
    var service = service(spec);
    CarryOver.normalize(Service.of(service));
    allocator.create(Service.of(service), false).commit();
    return service;
  }

  private ObjectNode update(ObjectNode stored, String spec) {
    var service = service(spec);
    CarryOver.complete(Service.of(service), Service.of(stored));
    allocator.update(Service.of(service), Service.of(stored), false).commit();
    return service;
  }

  /** Policy and families, and of which family each address is; all of them are taken, and no others. */
  private String seen(ObjectNode service) {
    var spec = service.path("spec");
    var addresses = spec.path("clusterIPs").valueStream().map(JsonNode::asText).toList();
    assertEquals(addresses.stream().map(ClusterAddresses::name).sorted().toList(), ledger.list("ipaddresses/").stream()
        .map(taken -> taken.path("metadata").path("name").asText()).sorted().toList());
    assertEquals(addresses.isEmpty() ? "" : addresses.getFirst(), spec.path("clusterIP").asText());
    return spec.path("ipFamilyPolicy").asText() + " " + spec.path("ipFamilies").valueStream().map(JsonNode::asText)
        .collect(Collectors.joining(",")) + " " + addresses.stream()
        .map(address -> address.startsWith("fd00:96::") ? "6" : "4").collect(Collectors.joining());
  }

  @Test
  void a_service_gets_what_it_asks_for() {
    for (var each : List.of(
        List.of("{}", "SingleStack IPv4 4"),
        List.of("{'ipFamilies':['IPv6']}", "SingleStack IPv6 6"),
        List.of("{'ipFamilyPolicy':'PreferDualStack'}", "PreferDualStack IPv4,IPv6 46"),
        List.of("{'ipFamilyPolicy':'RequireDualStack','ipFamilies':['IPv6']}", "RequireDualStack IPv6,IPv4 64"),
        List.of("{'ipFamilyPolicy':'PreferDualStack','clusterIP':'fd00:96::9'}", "PreferDualStack IPv6,IPv4 64"))) {
      var service = create(each.getFirst());
      assertEquals(each.getLast(), seen(service));
      allocator.release(Service.of(service));
      assertEquals(List.of(), ledger.list("ipaddresses/"));
    }
  }

  @Test
  void an_address_is_one_however_it_is_spelt() {
    create("{'clusterIP':'FD00:96:0::9'}");
    assertThrows(Refusal.class, () -> create("{'clusterIP':'fd00:96::9'}"));
  }

  @Test
  void a_second_family_comes_and_goes_with_the_policy() {
    var single = create("{'ports':[{'port':80}]}");
    var both = update(single, "{'ipFamilyPolicy':'PreferDualStack','ports':[{'port':80}]}");
    assertEquals("PreferDualStack IPv4,IPv6 46", seen(both));
    assertEquals(single.path("spec").path("clusterIP"), both.path("spec").path("clusterIP"));
    assertEquals(both.path("spec"), update(both, "{'ports':[{'port':80}]}").path("spec"));
    assertEquals("SingleStack IPv4 4", seen(update(both, "{'ipFamilyPolicy':'SingleStack','ports':[{'port':80}]}")));
  }

  @Test
  void nobody_loses_an_address_by_saying_less() {
    var both = create("{'ipFamilyPolicy':'PreferDualStack'}");
    var first = both.path("spec").path("clusterIP").asText();
    assertEquals("Service \"web\" is invalid: spec.ipFamilyPolicy: Invalid value: \"PreferDualStack\": must be"
        + " 'SingleStack' to release the secondary cluster IP",
        assertThrows(Refusal.class, () -> update(both, "{'clusterIP':'" + first + "','clusterIPs':['" + first
            + "'],'ipFamilies':['IPv4','IPv6']}")).text());
    assertEquals("PreferDualStack IPv4,IPv6 46", seen(both));
  }

  @Test
  void a_repair_knows_both() {
    var both = create("{'ipFamilyPolicy':'PreferDualStack'}");
    var repair = allocator.repair();
    for (int round = 0; round < Limits.LEAK_ROUNDS; round++) {
      assertEquals(new Repair.Repaired(0, 0, 0), repair.run(() -> Service.TYPE.views(List.of(both))));
    }
    both.path("spec").path("clusterIPs").forEach(address ->
        ledger.delete("ipaddresses/" + address.asText(), Metadata.resourceVersion(
            ledger.read("ipaddresses/" + address.asText()).orElseThrow())));
    assertEquals(new Repair.Repaired(2, 0, 0), repair.run(() -> Service.TYPE.views(List.of(both))));
    assertEquals("PreferDualStack IPv4,IPv6 46", seen(both));
  }
}
