package dev.keelson.orchestrator.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class QuotaUsageTest {
  private static final ObjectNode POD = Yaml.object("{spec: {containers: [{resources: {requests: {a.io/gpu: '2'}}}]}}");

  private static String used(Optional<ObjectNode> servedPod) {
    var objects = Map.of("pods", List.of(POD), DeviceMeter.RESOURCE,
        List.of(Yaml.object("{spec: {devices: {requests: [{exactly: {deviceClassName: gpu, count: 3}}]}}}")));
    var deviceClass = Yaml.object("{spec: {extendedResourceName: a.io/gpu}}");
    return QuotaUsage.of(ResourceQuota.of(Yaml.object("{spec: {hard: {requests.a.io/gpu: '9'}}}")),
        resource -> objects.getOrDefault(resource, List.of()).stream().map(ApiObject::of).toList(),
        new DeviceClaimLookup(_ -> Optional.of(DeviceClass.of(deviceClass)), _ -> servedPod.map(Pod::of)),
        Instant.EPOCH).text();
  }

  @Test
  void the_devices_of_pods_and_claims_add_up_and_count_once() {
    assertEquals("requests.a.io/gpu=5", used(Optional.empty()));
    assertEquals("requests.a.io/gpu=3", used(Optional.of(POD)));
  }
}
