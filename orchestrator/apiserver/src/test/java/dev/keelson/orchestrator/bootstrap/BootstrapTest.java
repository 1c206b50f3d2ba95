package dev.keelson.orchestrator.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.authn.ProxyHeaders;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Secret;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapTest {
  private final Shelf shelf = new Shelf();
  private final Attendance attendance = new Attendance();

  /** Objects in memory, with versions. */
  private static final class Shelf implements ClusterObjects {
    private final TreeMap<String, ObjectNode> objects = new TreeMap<>();
    private int version;
    private Optional<Refusal> ofServices = Optional.empty();

    private static String key(String group, String plural, JsonNode object) {
      var metadata = object.path("metadata");
      return String.join("/", group, plural, metadata.path("namespace").asText(""), metadata.path("name").asText());
    }

    private void put(String key, ObjectNode object) {
      var copy = object.deepCopy();
      copy.withObjectProperty("metadata").put("resourceVersion", String.valueOf(++version));
      objects.put(key, copy);
    }

    @Override
    public synchronized Optional<ObjectNode> find(String group, String plural, String namespace, String name) {
      return Optional.ofNullable(objects.get(String.join("/", group, plural, namespace, name)))
          .map(ObjectNode::deepCopy);
    }

    @Override
    public synchronized boolean create(String group, String plural, ObjectNode object) {
      if (plural.equals("services") && ofServices.isPresent()) {
        throw ofServices.get();
      }
      if (objects.containsKey(key(group, plural, object))) {
        return false;
      }
      put(key(group, plural, object), object);
      return true;
    }

    @Override
    public synchronized boolean replace(String group, String plural, ObjectNode object) {
      var stored = objects.get(key(group, plural, object));
      if (stored == null || !version(stored).equals(version(object))) {
        return false;
      }
      put(key(group, plural, object), object);
      return true;
    }

    private static String version(JsonNode object) {
      return object.path("metadata").path("resourceVersion").asText();
    }
  }

  /** Somebody else is always faster. */
  private record Overtaken(ClusterObjects objects, Runnable other) implements ClusterObjects {
    @Override
    public Optional<ObjectNode> find(String group, String plural, String namespace, String name) {
      return objects.find(group, plural, namespace, name);
    }

    @Override
    public boolean create(String group, String plural, ObjectNode object) {
      other.run();
      return objects.create(group, plural, object);
    }

    @Override
    public boolean replace(String group, String plural, ObjectNode object) {
      other.run();
      return objects.replace(group, plural, object);
    }
  }

  private static final class Attendance implements ServerRegistry {
    private final Set<String> present = new TreeSet<>();

    @Override
    public void announce(String address, Duration life) {
      present.add(address);
    }

    @Override
    public void withdraw(String address) {
      present.remove(address);
    }

    @Override
    public Set<String> liveAddresses() {
      return Set.copyOf(present);
    }
  }

  private ServerEndpoints server(String address) {
    return new ServerEndpoints(shelf, attendance, address, 6443);
  }

  private String text(String group, String plural, String field) {
    return shelf.find(group, plural, "default", "kubernetes").orElseThrow().path(field).toString().replace('"', '\'');
  }

  @Test
  void objects_are_created_after_those_that_they_refer_to() {
    new InitialObjects(shelf, "10.96.0.1", 6443).ensure();
    var resources = shelf.objects.entrySet().stream()
        .sorted(Comparator.comparing(each -> Integer.valueOf(Shelf.version(each.getValue()))))
        .map(each -> each.getKey().split("/", -1)[1]).toList();
    assertTrue(resources.lastIndexOf("namespaces") < resources.indexOf("serviceaccounts"));
    assertTrue(resources.lastIndexOf("prioritylevelconfigurations") < resources.indexOf("flowschemas"));
  }

  @Test
  void the_first_start_makes_all_and_the_next_nothing() {
    var first = new InitialObjects(shelf, "10.96.0.1", 6443);
    int made = first.ensure();
    var flows = shelf.objects.keySet().stream().filter(key -> key.startsWith("flowcontrol")).toList();
    assertEquals(21, flows.size(), "13 schemas on 8 levels");
    assertEquals(List.of("/namespaces//default", "/namespaces//kube-node-lease", "/namespaces//kube-public",
        "/namespaces//kube-system", "/serviceaccounts/kube-system/keelson-node", "/services/default/kubernetes",
        "scheduling.k8s.io/priorityclasses//system-cluster-critical",
        "scheduling.k8s.io/priorityclasses//system-node-critical"),
        shelf.objects.keySet().stream().filter(key -> !flows.contains(key)).toList());
    assertEquals(0, first.ensure());
    assertEquals(made, shelf.version, "nothing is written again");
  }

  @ParameterizedTest
  @CsvSource({"global-default, true, 9900", "global-default, false, 77", "catch-all, false, 10000"})
  void a_changed_flow_schema_is_reset_unless_it_is_suggested_and_taken_over(String name, String update, int expected) {
    var group = "flowcontrol.apiserver.k8s.io";
    var first = new InitialObjects(shelf, "10.96.0.1", 6443);
    first.ensure();
    var schema = shelf.find(group, "flowschemas", "", name).orElseThrow();
    schema.withObject("/metadata/annotations").put("apf.kubernetes.io/autoupdate-spec", update);
    schema.withObjectProperty("spec").put("matchingPrecedence", 77);
    shelf.replace(group, "flowschemas", schema);
    first.ensure();
    assertEquals(expected,
        shelf.find(group, "flowschemas", "", name).orElseThrow().at("/spec/matchingPrecedence").asInt());
  }

  @Test
  void the_service_kubernetes_has_the_first_address() {
    new InitialObjects(shelf, "10.96.0.1", 6443).ensure();
    assertEquals("{'type':'ClusterIP','clusterIP':'10.96.0.1','clusterIPs':['10.96.0.1'],'ipFamilies':['IPv4'],"
        + "'ipFamilyPolicy':'SingleStack','internalTrafficPolicy':'Cluster','sessionAffinity':'None',"
        + "'ports':[{'name':'https','port':443,'protocol':'TCP','targetPort':6443}]}", text("", "services", "spec"));
  }

  @Test
  void a_server_starts_while_the_first_address_is_taken_but_not_without_the_store() {
    var first = new InitialObjects(shelf, "10.96.0.1", 6443);
    shelf.ofServices = Optional.of(Refusals.unavailable("no leader"));
    assertThrows(Refusal.class, first::ensureAtStart);
    shelf.ofServices = Optional.of(Refusals.invalid("", "Service", "kubernetes",
        List.of(FieldError.invalid("spec.clusterIPs", "10.96.0.1", "provided IP is already allocated"))));
    first.ensureAtStart();
    shelf.ofServices = Optional.empty();
    assertEquals(1, first.ensure(), "only the Service was missing");
  }

  @Test
  void the_address_of_dns_is_kept_and_left_to_the_nodes() {
    var first = new InitialObjects(shelf, "10.96.0.1", 6443);
    assertEquals(1, first.ensureDns("10.96.0.10"));
    assertEquals(0, first.ensureDns("10.96.0.10"));
    var service = shelf.find("", "services", "kube-system", "kube-dns").orElseThrow();
    assertEquals("10.96.0.10", service.path("spec").path("clusterIP").asText());
    assertEquals("node-dns",
        service.path("metadata").path("labels").path("service.kubernetes.io/service-proxy-name").asText());
  }

  @Test
  void a_namespace_gets_an_account_and_the_certificate_once() {
    var needs = new NamespaceDefaults(shelf, "PEM");
    needs.ensureDefaultAccount("n");
    needs.ensureDefaultAccount("n");
    assertTrue(shelf.find("", "serviceaccounts", "n", "default").isPresent());
    assertEquals("PEM",
        shelf.find("", "configmaps", "n", "kube-root-ca.crt").orElseThrow().path("data").path("ca.crt").asText());
    assertEquals(2, shelf.version);
  }

  @Test
  void servers_that_start_at_once_are_all_believed() {
    var second = new AuthenticationConfigMap(shelf, "CLIENTS", "SECOND", ProxyHeaders.DEFAULT);
    var third = new AuthenticationConfigMap(new Overtaken(shelf, second::ensure), "CLIENTS", "THIRD",
        ProxyHeaders.DEFAULT);
    new AuthenticationConfigMap(new Overtaken(shelf, third::ensure), "CLIENTS", "FIRST", ProxyHeaders.DEFAULT).ensure();
    var facts = shelf.find("", "configmaps", "kube-system", "extension-apiserver-authentication").orElseThrow();
    assertEquals("SECONDTHIRDFIRST", facts.path("data").path("requestheader-client-ca-file").asText());
    assertEquals(3, shelf.version, "what is right is not written again");
  }

  @Test
  void token_tracking_keeps_the_day_on_which_it_began() {
    new TokenTracking(shelf, on("2026-03-01")).ensure();
    new TokenTracking(shelf, on("2026-03-02")).ensure();
    var map = shelf.find("", "configmaps", "kube-system", "kube-apiserver-legacy-service-account-token-tracking");
    assertEquals("2026-03-01", map.orElseThrow().path("data").path("since").asText());
  }

  @ParameterizedTest
  @CsvSource({"2026-03-01, 2026-03-02", "2026-03-02, 2026-03-02", "2026-03-03, 2026-03-03", "2030-01-01, 2026-03-02"})
  void a_used_token_is_labelled_once_a_day(String before, String after) {
    var secret = tokenSecret(before);
    var tracking = new TokenTracking(shelf, on("2026-03-02"));
    tracking.recordUse(Secret.of(secret));
    tracking.recordUse(Secret.of(secret));
    assertEquals(after, shelf.find("", "secrets", "ci", "token").orElseThrow()
        .at("/metadata/labels/kubernetes.io~1legacy-token-last-used").asText());
    assertEquals(before.equals(after) ? 1 : 2, shelf.version);
  }

  @Test
  void a_refused_label_neither_fails_a_request_nor_is_tried_by_the_next() {
    var writes = new AtomicInteger();
    var tracking = new TokenTracking(new Overtaken(shelf, () -> {
      writes.incrementAndGet();
      throw new IllegalStateException("denied by a webhook");
    }), on("2026-03-02"));
    var secret = tokenSecret("2026-03-01");
    tracking.recordUse(Secret.of(secret));
    tracking.recordUse(Secret.of(secret));
    assertEquals(1, writes.get());
  }

  private ObjectNode tokenSecret(String lastUsed) {
    var secret = JsonNodeFactory.instance.objectNode();
    secret.putObject("metadata").put("namespace", "ci").put("name", "token").put("uid", "u")
        .putObject("labels").put("kubernetes.io/legacy-token-last-used", lastUsed);
    assertTrue(shelf.create("", "secrets", secret));
    return secret;
  }

  private static InstantSource on(String day) {
    return InstantSource.fixed(Instant.parse(day + "T23:00:00Z"));
  }

  @Test
  void the_endpoints_are_the_servers_that_live() {
    server("10.0.0.2").reconcile();
    server("10.0.0.1").reconcile();
    assertEquals("[{'addresses':[{'ip':'10.0.0.1'},{'ip':'10.0.0.2'}],"
        + "'ports':[{'name':'https','port':6443,'protocol':'TCP'}]}]", text("", "endpoints", "subsets"));
    assertEquals("[{'addresses':['10.0.0.1'],'conditions':{'ready':true}},"
        + "{'addresses':['10.0.0.2'],'conditions':{'ready':true}}]",
        text("discovery.k8s.io", "endpointslices", "endpoints"));
    int written = shelf.version;
    server("10.0.0.1").reconcile();
    assertEquals(written, shelf.version, "what is right is not written again");
  }

  @Test
  void a_server_that_leaves_or_is_silent_is_no_endpoint() {
    server("10.0.0.1").reconcile();
    server("10.0.0.2").reconcile();
    server("10.0.0.2").leave();
    assertTrue(!text("", "endpoints", "subsets").contains("10.0.0.2"));
    server("10.0.0.3").reconcile();
    attendance.present.remove("10.0.0.1");
    server("10.0.0.3").reconcile();
    assertEquals("[{'addresses':['10.0.0.3'],'conditions':{'ready':true}}]",
        text("discovery.k8s.io", "endpointslices", "endpoints"));
    server("10.0.0.3").leave();
    assertEquals("", text("", "endpoints", "subsets"));
  }
}
