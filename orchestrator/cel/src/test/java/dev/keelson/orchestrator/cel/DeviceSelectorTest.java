package dev.keelson.orchestrator.cel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.types.resource.v1.Device;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DeviceSelectorTest {
  private static final Device DEVICE = Device.of(Yaml.node("""
      name: gpu-0
      attributes:
        model: {string: large}
        healthy: {bool: true}
        firmware: {version: 1.10.0}
        other.example/numa: {int: 1}
      capacity: {memory: {value: 80Gi}}
      """));

  private static boolean matches(String text) {
    return new DeviceSelector(text).matches("gpu.example", DEVICE, new Budget(Budget.RULES));
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "device.driver == 'gpu.example' && !device.allowMultipleAllocations",
      "device.attributes['gpu.example'].healthy",
      "device.attributes['other.example'].numa == 1",
      "device.attributes['gpu.example'].model.matches('^l')",
      "device.attributes['gpu.example'].firmware.isGreaterThan(semver('1.9.0'))",
      "device.capacity['gpu.example'].memory.compareTo(quantity('40Gi')) > 0",
      "cel.bind(gpu, device.attributes['gpu.example'], gpu.healthy && gpu.model == 'large')",
      "!has(device.attributes['unknown.example'].model) && size(device.capacity['unknown.example']) == 0",
      "device.attributes['unknown.example'].?model.orValue('none') == 'none'",
      "'gpu.example' in device.attributes && !('unknown.example' in device.attributes)"})
  void a_selector_sees_the_device(String text) {
    assertTrue(DeviceSelector.check(text, Release.LATEST) <= DeviceSelector.COST_MAX);
    assertTrue(matches(text));
    assertFalse(matches("!(" + text + ")"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"device.attributes['gpu.example'].missing", "device.attributes['gpu.example'].model", "1 +"})
  void a_failure_is_not_taken_for_a_mismatch(String text) {
    assertThrows(BadExpression.class, () -> matches(text));
  }

  @Test
  void new_selectors_are_checked() {
    assertEquals("must evaluate to bool or the unknown type, not string",
        assertThrows(BadExpression.class, () -> DeviceSelector.check("device.driver", Release.LATEST)).text());
    assertThrows(BadExpression.class, () -> DeviceSelector.check("device.allowMultipleAllocations", Release.V1_34));
    assertTrue(DeviceSelector.check("device.attributes.all(a, device.attributes.all(b, device.attributes.all(c,"
        + " device.attributes.all(d, a == b))))", Release.LATEST) > DeviceSelector.COST_MAX);
  }
}
