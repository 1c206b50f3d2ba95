package dev.keelson.orchestrator.kind;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.Rules;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules of networking that 1.33 to 1.36 have changed. */
class NetworkRulesByReleaseTest {
  private static final String NETWORKING = "networking.k8s.io";

  private static String addresses(Release release, String kind, String old, String object) {
    return Rules.of(release).validateAddresses(kind, "", Yaml.object(object), Yaml.object(old)).stream()
        .map(FieldError::text).collect(Collectors.joining("\n"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      Service | {spec: {externalIPs: ['::ffff:1.2.3.4']}} | must not be an IPv4-mapped IPv6 address
      Service | {spec: {loadBalancerSourceRanges: [' 10.0.0.1/8']}} | must not have bits set beyond the prefix length
      Endpoints | {subsets: [{notReadyAddresses: [{ip: '::ffff:1.2.3.4'}]}]} | must not be an IPv4-mapped IPv6 address
      NetworkPolicy | {spec: {egress: [{to: [{ipBlock: {except: [10.0.0.0/08]}}]}]}} | in IP or prefix length
      Node | {spec: {podCIDRs: ['::ffff:1.2.3.0/24']}} | must not have an IPv4-mapped IPv6 address
      Job | {spec: {template: {spec: {hostAliases: [{ip: '::ffff:1.2.3.4'}]}}}} | an IPv4-mapped IPv6 address
      """)
  void ambiguous_addresses_are_refused_in_1_36_unless_they_are_stored(String kind, String object, String error) {
    var errors = addresses(Release.V1_36, kind, "{}", object);
    assertTrue(errors.endsWith(error), errors);
    assertEquals("", addresses(Release.V1_36, kind, object, object));
    assertEquals("", addresses(Release.V1_35, kind, "{}", object));
  }

  @Test
  void only_slices_need_canonical_addresses() {
    var slice = "{addressType: IPv6, endpoints: [{addresses: ['2001:DB8::1']}]}";
    assertEquals("endpoints[0].addresses[0]: Invalid value: \"2001:DB8::1\": must be in canonical form"
        + " (\"2001:db8::1\")", addresses(Release.V1_33, "EndpointSlice", "{}", slice));
    assertEquals("", addresses(Release.V1_32, "EndpointSlice", "{}", slice));
    assertEquals("", addresses(Release.V1_36, "Service", "{}",
        "{spec: {externalIPs: ['2001:DB8::1'], loadBalancerSourceRanges: [0.0.0.0/0, '2001:DB8::/32']}}"));
  }

  @ParameterizedTest
  @CsvSource({"a.example.com, true", "a.example.com., true", "a, false", "a., false", "A_b.com, false"})
  void a_name_in_a_slice_is_fully_qualified(String name, boolean valid) {
    assertEquals(valid, RuleErrors.namespaced("discovery.k8s.io", "EndpointSlice")
        .created("{addressType: FQDN, endpoints: [{addresses: [" + name + "]}]}").isEmpty());
  }

  @Test
  void an_ingress_may_name_the_same_class_in_its_annotation_and_its_spec() {
    var ingresses = RuleErrors.namespaced(NETWORKING, "Ingress");
    Function<String, String> ingress = name -> "{metadata: {annotations: {kubernetes.io/ingress.class: a}},"
        + " spec: {rules: [{}], ingressClassName: " + name + "}}";
    assertEquals("", ingresses.created(ingress.apply("a")));
    assertEquals("annotations.kubernetes.io/ingress.class: Invalid value: \"a\": must match `ingressClassName` when"
        + " both are specified", ingresses.created(ingress.apply("b")));
  }

  @ParameterizedTest
  @CsvSource({"labels, 2", "annotations, 1"})
  void the_labels_of_a_slice_count_for_its_generation(String field, int generation) {
    var slice = Yaml.object("{metadata: {generation: 1, " + field + ": {a: b}}, endpoints: []}");
    NetworkStrategies.slice(
        EndpointSlice.of(slice), EndpointSlice.of(Yaml.object("{metadata: {generation: 1}}")), Release.LATEST);
    assertEquals(generation, slice.at("/metadata/generation").asInt());
  }

  @Test
  void hints_of_slices_name_nodes_once() {
    var slices = RuleErrors.namespaced("discovery.k8s.io", "EndpointSlice");
    var slice = "{addressType: IPv4, endpoints: [{addresses: [1.2.3.4], hints: {forNodes: [{name: a}, {name: a}]}}]}";
    assertEquals("endpoints[0].hints.forNodes[1].name: Duplicate value: \"a\"", slices.created(slice));
    assertEquals("", slices.in(Release.V1_32).created(slice));
  }

  @Test
  void the_name_of_a_service_may_begin_with_a_digit_in_1_36() {
    var services = RuleErrors.namespaced("", "Service");
    var service = "{metadata: {name: 1st}, spec: {ports: [{port: 80}]}}";
    assertEquals("", services.created(service));
    assertTrue(services.in(Release.V1_35).created(service).contains("DNS-1035"));

    var ingresses = RuleErrors.namespaced(NETWORKING, "Ingress");
    var ingress = "{metadata: {resourceVersion: '1'}, spec: {defaultBackend: {service: {name: 1st, port: {name: a}}}}}";
    assertEquals("", ingresses.created(ingress));
    assertTrue(ingresses.in(Release.V1_35).created(ingress).contains("DNS-1035"));
    assertEquals("", ingresses.in(Release.V1_35).updated(ingress, ingress));
  }

  /** The answers of kube-apiserver 1.34.3. */
  @Test
  void errors_name_the_field_that_kube_apiserver_names() {
    assertEquals("spec.defaultBackend: Required value: port name or number is required",
        RuleErrors.namespaced(NETWORKING, "Ingress").created("{spec: {defaultBackend: {service: {name: s}}}}"));
    assertEquals("spec.egress[0].ports[0].endPort: Invalid value: 80: may not be specified when `port` is not"
        + " specified",
        RuleErrors.namespaced(NETWORKING, "NetworkPolicy").created("{spec: {egress: [{ports: [{endPort: 80}]}]}}"));
  }

  @Test
  void a_service_cidr_is_canonical_and_may_only_gain_a_second_family() {
    var ranges = RuleErrors.cluster(NETWORKING, "ServiceCIDR");
    Function<String, String> range = cidrs -> "{metadata: {resourceVersion: '1'}, spec: {cidrs: [" + cidrs + "]}}";
    assertEquals("spec.cidrs[0]: Invalid value: \"10.1.1.1/24\": must not have bits set beyond the prefix length",
        ranges.created(range.apply("10.1.1.1/24")));
    assertEquals("", ranges.updated(range.apply("10.1.1.1/24"), range.apply("10.1.1.1/24, 'fd00::/64'")));
    assertEquals("spec.cidrs[0]: Invalid value: \"10.2.0.0/24\": field is immutable",
        ranges.updated(range.apply("10.1.0.0/24"), range.apply("10.2.0.0/24")));
  }
}
