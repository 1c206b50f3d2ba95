package dev.keelson.orchestrator.rules.network;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClusterIpsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      None        | true  | spec.clusterIPs
      10.96.0.50  | true  | spec.clusterIPs
      2001:db8::1 | true  | spec.clusterIPs spec.clusterIPs[0]
      a           | true  | spec.clusterIPs[0]
      10.96.0.50  | false | spec.clusterIPs[1]
      """)
  void a_second_address_none_is_malformed_unless_the_service_was_headless(
      String first, boolean wasHeadless, String fields) {
    var service = Service.empty();
    service.editSpec().setClusterIP(first).setClusterIPs(List.of(first, "None")).setIpFamilies(List.of(IPFamily.IPV4));
    var errors = new ArrayList<FieldError>();
    ClusterIps.check(ServiceField.of(FieldValue.of(service.tree(), errors, Release.V1_34)).spec(), wasHeadless);
    assertEquals(fields, errors.stream().map(FieldError::path).distinct().collect(Collectors.joining(" ")));
  }
}
