package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of resource.k8s.io, mostly those that 1.34 does not have yet. */
final class DeviceRulesTest {
  private static final String GROUP = "resource.k8s.io";
  private static final RuleErrors CLAIMS = RuleErrors.namespaced(GROUP, "ResourceClaim");
  private static final RuleErrors SLICES = RuleErrors.cluster(GROUP, "ResourceSlice");
  private static final String SPEC = "spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c}}]}}";
  private static final String DEVICE = "driver: d, pool: p, device: x";
  private static final String ALLOCATION = "allocation: {devices: {results: [{request: r, " + DEVICE + "}]}}";

  private static String slice(String device) {
    return "spec: {driver: d, allNodes: true, pool: {name: p, resourceSliceCount: 1}, devices: [{name: x, %s}]}"
        .formatted(device);
  }

  private static String claim(String status) {
    return "{" + SPEC + ", status: {" + status + "}}";
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
      attributes: {a.b/c: {version: 1.2.3-rc.1}}, taints: [{key: k, effect: None}] | ^^
      attributes: {a: {version: '1'}} | .attributes[a].version: Invalid value: "1": must be a string compatible with
      attributes: {a: {}}             | .attributes[a]: Required value: exactly one value must be specified
      capacity: {a/: {value: '1'}}    | .capacity[a/]: Required value: the name must not be empty
      taints: [{key: k}]              | .taints[0].effect: Required value
      nodeName: n                     | : Invalid value: null: `nodeName`, `nodeSelector` and `allNodes` can only be set
      consumesCounters: [{counterSet: s}] | .consumesCounters[0].counters: Required value
      bindingConditions: [a]          | .bindingFailureConditions: Invalid value: null: bindingFailureConditions are req
      capacity: {a: {value: '1', requestPolicy: {}}} | .capacity[a].requestPolicy: Forbidden: allowMultipleAllocations
      """)
  void a_device_is_checked(String device, String error) {
    var errors = SLICES.created(slice(device));
    assertTrue(error.isEmpty() ? errors.isEmpty() : errors.startsWith("spec.devices[0]" + error), errors);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
      default: '4', validRange: {min: '2', max: '8', step: '2'} | ^^
      default: '2', validValues: ['2', '4']                     | ^^
      validValues: ['2']                                        | required when validValues is defined
      default: '3', validValues: ['2', '4']                     | default value is not valid according to the
      default: '2', validValues: ['4', '2']                     | values must be sorted in ascending order
      default: '3', validRange: {min: '2', step: '2'}           | value is not a multiple of a given step (2) from (2)
      default: '2', validRange: {min: '2', step: '0'}           | must be greater than zero
      default: '2', validRange: {min: '2', max: '9'}            | max is larger than capacity value: 8
      """)
  void a_request_policy_fits_its_capacity(String policy, String error) {
    var errors = SLICES.created(
        slice("allowMultipleAllocations: true, capacity: {a: {value: '8', requestPolicy: {" + policy + "}}}"));
    assertTrue(error.isEmpty() ? errors.isEmpty() : errors.contains(error), errors);
  }

  @Test
  void a_long_key_is_shortened_in_errors() {
    var errors = SLICES.created(slice("attributes: {" + "a".repeat(200) + ": {int: 1}}"));
    assertTrue(errors.contains("[" + "a".repeat(47) + "..." + "a".repeat(46) + "]: Too long"), errors);
  }

  @Test
  void the_status_of_a_claim_needs_an_allocation_which_cannot_change() {
    var consumer = "reservedFor: [{resource: pods, name: p, uid: u}]";
    assertEquals("", CLAIMS.status(claim(""), claim(ALLOCATION + ", " + consumer + ", devices: [{" + DEVICE + "}]")));
    assertEquals("status.reservedFor: Forbidden: may not be specified when `allocated` is not set",
        CLAIMS.status(claim(""), claim(consumer)));
    assertTrue(CLAIMS.status(claim(""), claim("devices: [{" + DEVICE + "}]"))
        .endsWith("must be an allocated device in the claim"));
    assertTrue(CLAIMS.status(claim(ALLOCATION), claim("allocation: {}")).endsWith("field is immutable"));
    assertEquals("", CLAIMS.status(claim(ALLOCATION), claim("")));
  }

  @Test
  void deallocation_removes_the_reports_of_drivers() {
    var claim = Yaml.object(claim("devices: [{" + DEVICE + "}]"));
    DeviceKinds.prepareClaimStatus(ResourceClaim.of(claim), ResourceClaim.of(Yaml.object(claim(ALLOCATION))),
        Release.LATEST);
    assertEquals("{}", claim.path("status").toString());
  }

  @Test
  void fields_of_disabled_features_are_dropped_unless_they_are_in_use() {
    var tainted = slice("taints: [{key: k, effect: None}]");
    for (var release : List.of(Release.V1_34, Release.V1_36)) {
      var slice = Yaml.object(tainted);
      DisabledDeviceFields.dropFromSlice(ResourceSlice.of(slice), ResourceSlice.of(Yaml.object(tainted)), release);
      assertEquals(Yaml.object(tainted), slice);
      DisabledDeviceFields.dropFromSlice(ResourceSlice.of(slice), ResourceSlice.ABSENT, release);
      assertEquals(release == Release.V1_36, slice.at("/spec/devices/0").has("taints"));
    }
  }

  @Test
  void only_new_selectors_are_compiled() {
    var deviceClass = Yaml.object("spec: {selectors: [{cel: {expression: '1'}}]}");
    assertEquals("spec.selectors[0].cel.expression: Invalid value: \"1\": must evaluate to bool or the unknown type,"
        + " not int",
        DeviceSelectors.classErrors(DeviceClass.of(deviceClass), DeviceClass.ABSENT, Release.LATEST).getFirst().text());
    assertEquals(List.of(),
        DeviceSelectors.classErrors(DeviceClass.of(deviceClass), DeviceClass.of(deviceClass), Release.LATEST));
  }
}
