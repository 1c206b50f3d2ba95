package dev.keelson.orchestrator.warning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class NetworkWarningsTest {
  private static List<String> warnings(Release release, String spec) {
    var warnings = new ArrayList<String>();
    NetworkWarnings.checkService(
        ServiceField.of(FieldValue.of(Yaml.object("spec: {" + spec + "}"), new ArrayList<>(), release)),
        new WarningSink(warnings::add));
    return warnings;
  }

  @Test
  void fields_are_deprecated_from_their_release_on() {
    var spec = "type: ClusterIP, externalIPs: [192.0.2.1], trafficDistribution: PreferClose";
    assertEquals(List.of(), warnings(Release.V1_34, spec));
    assertEquals(List.of("spec.externalIPs is deprecated and may no longer be implemented in some clusters",
        "spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\""),
        warnings(Release.V1_36, spec));
  }

  /** The answers of kube-apiserver 1.34.3. */
  @Test
  void ignored_fields_and_ambiguous_addresses_are_named() {
    assertEquals(List.of("spec.externalIPs is ignored for headless services",
        "spec.externalIPs[1]: non-standard IP address \"::ffff:1.2.3.5\" will be considered invalid in a future"
            + " Kubernetes release: use \"1.2.3.5\"",
        "spec.externalIPs[2]: IPv6 address \"2001:DB8::1\" should be in RFC 5952 canonical format (\"2001:db8::1\")"),
        warnings(Release.V1_34, "type: ClusterIP, clusterIP: None, sessionAffinity: None,"
            + " externalIPs: [1.2.3.4, '::ffff:1.2.3.5', '2001:DB8::1']"));
    assertEquals(List.of("spec.loadBalancerSourceRanges[1]: CIDR value \"10.1.1.1/8\" is ambiguous in this context"
        + " (should be \"10.0.0.0/8\" or \"10.1.1.1/32\"?)"),
        warnings(Release.V1_34, "loadBalancerSourceRanges: [' 10.1.1.1/8', 10.1.1.1/8]"));
  }

  @Test
  void a_name_that_looks_like_an_address_with_leading_zeros_is_named() {
    var warnings = new ArrayList<String>();
    var slice = Yaml.object("{addressType: FQDN, endpoints: [{addresses: [192.000.2.1, 10.0.0.100, 007.example]}]}");
    AddressWarnings.check(
        "EndpointSlice", FieldValue.of(slice, new ArrayList<>(), Release.V1_34), new WarningSink(warnings::add));
    assertEquals(List.of("endpoints[0].addresses[0]: non-standard IP address \"192.000.2.1\" will be considered invalid"
        + " in a future Kubernetes release: use \"192.0.2.1\""), warnings);
  }
}
