package dev.keelson.orchestrator.operations.diagnosis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.authz.Attributes;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.rbac.v1.Role;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import dev.keelson.orchestrator.user.User;
import dev.keelson.orchestrator.workload.WorkloadsHandler;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A server without controllers. The diagnosis runs an hour later, so that all grace periods have passed. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
final class FindingRoutesTest {
  private static final String DEFAULT = FindingRoutes.PATH + "?namespace=default";
  private static final String POD = DEFAULT + "&resource=pods&name=app";
  private static final String OVERVIEW = WorkloadsHandler.PATH + "?namespace=default";

  private final LiveApi api;
  private final AutoCloseable routes;

  FindingRoutesTest(@TempDir Path directory) {
    api = LiveApi.startWithHistory(directory);
    routes = FindingRoutes.addTo(api.server(), InstantSource.fixed(Instant.now().plus(Duration.ofHours(1))));
    create(Service.TYPE, "{metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}");
    create(Secret.TYPE, "{metadata: {name: login}, stringData: {password: hunter2}}");
    create(Pod.TYPE, """
        {metadata: {name: app}, spec: {nodeName: n1, containers: [{name: c, image: i,
         env: [{name: P, valueFrom: {secretKeyRef: {name: login, key: password}}}]}]}}""");
    var bob = user("bob", "verbs: [get, patch], resources: [pods, secrets, services]");
    bob.patch(ResourceTypes.SERVICES, new ObjectKey("default", "web"),
        Patch.merge(Yaml.node("{spec: {selector: {app: wbe}}}")));
    bob.patch(ResourceTypes.SECRETS, new ObjectKey("default", "login"),
        Patch.merge(Yaml.node("{data: {password: null, renamed: aHVudGVyMg==}}")));
    var pod = api.admin().get(Pod.TYPE, new ObjectKey("default", "app")).copy();
    api.admin().updateStatus(Pod.TYPE, pod.setStatus(PodStatus.of(Yaml.object("""
        {phase: Pending, qosClass: BestEffort, startTime: '2020-01-01T00:00:00Z',
         conditions: [{type: Ready, status: 'False', lastTransitionTime: '%s'}],
         containerStatuses: [{name: c, image: i, state: {waiting: {reason: CreateContainerConfigError,
          message: "couldn't find key password in Secret default/login"}}}]}""".formatted(Instant.now())))));
    api.admin().create(ResourceTypes.NODES, "", Yaml.object("""
        {metadata: {name: hidden-node}, status: {conditions: [{type: Ready, status: 'False'}]}}"""));
    // A consistent list returns when the cache has all earlier writes.
    List.of(ResourceTypes.PODS, ResourceTypes.SECRETS, ResourceTypes.SERVICES, ResourceTypes.NODES)
        .forEach(type -> api.admin().list(type, Selection.ALL));
  }

  @AfterAll
  void stop() throws Exception {
    routes.close();
    api.close();
  }

  private <T extends ApiObject> void create(ObjectType<T> type, String yaml) {
    api.admin().create(type, "default", type.view(Yaml.object(yaml)));
  }

  /** A user with one rule in the default namespace, which must allow to get the pod. */
  private ApiClient user(String name, String rule) {
    create(Role.TYPE, "{metadata: {name: %s}, rules: [{apiGroups: ['*'], %s}]}".formatted(name, rule));
    create(RoleBinding.TYPE, """
        {metadata: {name: %1$s}, roleRef: {kind: Role, name: %1$s}, subjects: [{kind: User, name: %1$s}]}
        """.formatted(name));
    var get = Attributes.ofResource(new User(name, "", List.of(), Map.of()), "get", "", "pods", "default", "app");
    var patience = new Patience();
    while (!api.server().access().allows(get)) {
      assertTrue(patience.lasts(), name);
    }
    return api.user(name);
  }

  private static List<String> objects(JsonNode diagnosis) {
    assertEquals("[]", diagnosis.path("failed").toString());
    return diagnosis.path("findings").valueStream().map(each -> each.at("/object/name").asText()).sorted().toList();
  }

  private static String blame(JsonNode diagnosis) {
    var change = diagnosis.at("/findings/0/change");
    return change.path("user").asText() + " " + change.path("operation").asText() + " " + change.path("name").asText();
  }

  private static int refusal(ApiClient client, String path) {
    return assertThrows(Refusal.class, () -> client.read(path)).code();
  }

  @Test
  void the_cluster_a_namespace_an_object_and_the_overview_show_their_findings() {
    assertEquals(List.of("app", "hidden-node", "web"), objects(api.admin().read(FindingRoutes.PATH)));
    assertEquals(List.of("hidden-node"), objects(api.admin().read(DEFAULT + "&resource=nodes&name=hidden-node")));
    assertEquals(List.of("app"), objects(api.admin().read(POD)));
    var diagnosis = api.admin().read(DEFAULT);
    assertEquals(List.of("app", "web"), objects(diagnosis));
    assertEquals(diagnosis, api.admin().read(FindingRoutes.PATH + "?resource=namespaces&name=default"));
    var patience = new Patience(); // the overview does not wait for a slow run
    while (!diagnosis.equals(api.admin().read(OVERVIEW).path("diagnosis"))) {
      assertTrue(patience.lasts());
    }
  }

  @Test
  void a_finding_names_the_last_change_with_its_author_but_no_secret_value() {
    assertEquals("bob update web", blame(api.admin().read(DEFAULT + "&resource=services&name=web")));
    var diagnosis = api.admin().read(POD);
    assertEquals("bob update login", blame(diagnosis));
    assertFalse(diagnosis.toString().matches(".*(hunter2|aHVudGVyMg).*"), diagnosis.toString());
  }

  @Test
  void a_user_who_may_get_only_one_object_learns_nothing_about_others() {
    var carol = user("carol", "verbs: [get], resources: [pods], resourceNames: [app]");
    var diagnosis = carol.read(POD);
    assertEquals(List.of("app"), objects(diagnosis));
    assertFalse(diagnosis.toString().matches(".*(bob|renamed|wbe).*"), diagnosis.toString());
    assertTrue(diagnosis.path("unchecked").toString().contains("secrets"));
    assertEquals(List.of(), objects(carol.read(DEFAULT)));
  }

  @Test
  void a_role_in_a_namespace_shows_nothing_outside_it() {
    var tenant = user("tenant", "verbs: ['*'], resources: ['*']");
    assertEquals(List.of("app", "web"), objects(tenant.read(DEFAULT)));
    assertEquals(List.of(), objects(tenant.read(FindingRoutes.PATH)));
    assertEquals(403, refusal(tenant, DEFAULT + "&resource=nodes&name=hidden-node"));
  }

  @Test
  void bad_requests_and_strangers_are_rejected() {
    assertEquals(403, refusal(api.user("stranger"), POD));
    assertEquals(403, refusal(api.user("stranger"), POD + "-missing"));
    assertEquals(404, refusal(api.admin(), POD + "-missing"));
    for (var path : List.of(POD + "/log", DEFAULT + "/a", DEFAULT + "&name=app", DEFAULT + "&resource=pods",
        DEFAULT + "&resource=boats&name=a", FindingRoutes.PATH + "?resource=pods&name=app")) {
      assertEquals(400, refusal(api.admin(), path), path);
    }
  }

  @Test
  void the_overview_answers_while_the_diagnosis_hangs_and_when_it_fails(@TempDir Path directory) throws Exception {
    var released = new CompletableFuture<Boolean>();
    try (var other = LiveApi.start(directory); var _ = FindingRoutes.addTo(other.server(), Clock.systemUTC(), () -> {
      released.join();
      throw new IllegalStateException("planted");
    })) {
      for (var expected : List.of("still running", "failed")) {
        var page = other.admin().read(OVERVIEW);
        released.complete(true);
        assertFalse(page.path("kinds").isEmpty());
        assertTrue(page.at("/diagnosis/failed/0").asText().contains(expected), page.toString());
      }
    }
  }

  @Test
  void a_stuck_custom_resource_is_found_without_naming_it(@TempDir Path directory) throws Exception {
    var boats = new ResourceType("a.test", "v1", "boats", "Boat");
    try (var other = LiveApi.startWithHistory(directory);
        var _ = FindingRoutes.addTo(other.server(), InstantSource.fixed(Instant.now().plus(Duration.ofHours(1))))) {
      other.admin().create(CustomResourceDefinition.TYPE, "", CustomResourceDefinition.of(Yaml.object("""
          {metadata: {name: boats.a.test}, spec: {group: a.test, scope: Namespaced, names: {plural: boats, kind: Boat},
           versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}""")));
      var patience = new Patience();
      while (other.server().caches().resource("a.test", "boats").isEmpty()) {
        assertTrue(patience.lasts());
      }
      other.admin().create(boats, "default",
          Yaml.object("{apiVersion: a.test/v1, kind: Boat, metadata: {name: ark, finalizers: [a.test/hold]}}"));
      assertEquals(List.of(), objects(other.admin().read(DEFAULT)));
      assertFalse(other.server().caches().cachedResources().stream().anyMatch(Resource::isCustom));

      other.admin().delete(boats, new ObjectKey("default", "ark"), Deletion.defaults());
      assertEquals(List.of("ark"), objects(other.admin().read(DEFAULT)));
      assertTrue(other.server().caches().cachedResources().stream().anyMatch(Resource::isCustom));
      assertFalse(other.user("stranger").read(DEFAULT).toString().contains("boats"));
    }
  }

  @Test
  void a_server_without_its_store_gives_no_verdict(@TempDir Path directory) throws Exception {
    var store = new MemoryStore(true);
    try (var other = LiveApi.start(directory, store, Clock.systemUTC(), new SecureRandom());
        var _ = FindingRoutes.addTo(other.server(), InstantSource.fixed(Instant.now()))) {
      assertEquals(List.of(), objects(other.admin().read(DEFAULT)));
      store.failProbes();
      assertTrue(other.admin().read(DEFAULT).at("/failed/0").asText().contains("last known state"));
    }
  }
}
