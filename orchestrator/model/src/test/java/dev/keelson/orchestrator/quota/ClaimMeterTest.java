package dev.keelson.orchestrator.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.ResourceQuotaScope;
import dev.keelson.orchestrator.types.core.v1.ScopeSelectorOperator;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimMeterTest {
  @ParameterizedTest
  @CsvSource({"old, true", "next, true", "wanted, true", "other, false"})
  void a_claim_counts_for_each_attributes_class_that_its_volume_has_or_gets(String name, boolean counted) {
    var claim = Yaml.object("""
        spec: {volumeAttributesClassName: wanted}
        status: {currentVolumeAttributesClassName: old, modifyVolumeStatus: {targetVolumeAttributesClassName: next}}
        """);
    var scope = new Scope(ResourceQuotaScope.VOLUME_ATTRIBUTES_CLASS, ScopeSelectorOperator.IN, List.of(name));
    assertEquals(counted, new ClaimMeter().matchesScope(scope, ApiObject.of(claim)));
  }
}
