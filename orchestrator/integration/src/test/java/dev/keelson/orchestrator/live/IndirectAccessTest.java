package dev.keelson.orchestrator.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ways to what one may not do, by what one may. */
final class IndirectAccessTest {
  private static final ResourceType ROLE_BINDINGS =
      new ResourceType("rbac.authorization.k8s.io", "v1", "rolebindings", "RoleBinding");
  private static final ResourceType ROLES = new ResourceType("rbac.authorization.k8s.io", "v1", "roles", "Role");

  private static LiveApi api;

  @BeforeAll
  static void start(@TempDir Path directory) {
    api = LiveApi.start(directory);
    api.admin().create(ROLES, "default", object("{metadata: {name: changer}, rules: [{apiGroups: ['*'],"
        + " resources: ['*'], verbs: [get, update, patch]}]}"));
    api.admin().create(ROLE_BINDINGS, "default", object("{metadata: {name: changer}, roleRef: {apiGroup:"
        + " rbac.authorization.k8s.io, kind: Role, name: changer}, subjects: [{apiGroup: rbac.authorization.k8s.io,"
        + " kind: User, name: ann}]}"));
  }

  @AfterAll
  static void stop() {
    api.close();
  }

  private static ObjectNode object(String yaml) {
    return Yaml.object(yaml);
  }

  private static String refused(Runnable call) {
    return String.valueOf(assertThrows(Refusal.class, call::run).getMessage());
  }

  @Test
  void who_may_change_may_not_create() {
    ApiClient ann = api.user("ann");
    var key = new ObjectKey("default", "new");
    var map = object("{apiVersion: v1, kind: ConfigMap, metadata: {name: new}, data: {a: b}}");
    var lease = object("{metadata: {name: new, namespace: default}, spec: {holderIdentity: ann}}");
    assertEquals("configmaps \"new\" is forbidden: User \"ann\" cannot create resource \"configmaps\" in API group \"\""
        + " in the namespace \"default\"",
        refused(() -> ann.patch(ResourceTypes.CONFIG_MAPS, key, new Patch("application/apply-patch+yaml", map, "",
        "fieldManager=ann&force=true"))));
    assertTrue(refused(() -> ann.update(ResourceTypes.LEASES, lease)).contains("cannot create resource \"leases\""));
    api.admin().patch(ResourceTypes.CONFIG_MAPS, key, new Patch("application/apply-patch+yaml", map, "",
        "fieldManager=admin&force=true"));
    ann.patch(ResourceTypes.CONFIG_MAPS, key, new Patch("application/apply-patch+yaml", map, "",
        "fieldManager=ann&force=true"));
  }

  @Test
  void the_account_of_all_nodes_sees_of_pods_what_the_network_needs() {
    var admin = api.admin();
    admin.create(ResourceTypes.NAMESPACES, "", object("{metadata: {name: far}}"));
    api.awaitAccount("far");
    var agents = api.account("keelson-node");
    var before = agents.list(ResourceTypes.PODS, Selection.of("far")).resourceVersion();
    var whole = admin.create(ResourceTypes.PODS, "far", object("{metadata: {name: db, labels: {app: db},"
        + " annotations: {a: hunter2}}, spec: {nodeName: north, containers: [{name: c, image: i, args: [hunter2],"
        + " env: [{name: hunter2, value: hunter2}], ports: [{name: sql, containerPort: 5432}]}]}}"));
    var listed = agents.list(ResourceTypes.PODS, Selection.of("far")).items().getFirst();
    try (var changes = agents.watch(ResourceTypes.PODS, Selection.of("far"), before)) {
      for (var seen : List.of(listed, changes.next().orElseThrow().object())) {
        assertFalse(seen.toString().contains("hunter2"), seen::toString);
        for (var kept : List.of("/metadata/uid", "/metadata/labels", "/spec/nodeName", "/spec/containers/0/ports")) {
          assertEquals(whole.requiredAt(kept), seen.at(kept), kept);
        }
      }
    }
    assertTrue(refused(() -> agents.get(ResourceTypes.PODS, new ObjectKey("far", "db"))).contains("cannot get"));
    assertTrue(admin.list(ResourceTypes.PODS, Selection.of("far")).items().toString().contains("hunter2"));
  }

  @Test
  void a_token_names_no_pod_of_another_account() {
    var admin = api.admin();
    admin.create(ResourceTypes.SERVICE_ACCOUNTS, "default", object("{metadata: {name: other}}"));
    admin.create(ResourceTypes.PODS, "default",
        object("{metadata: {name: p}, spec: {serviceAccountName: other, containers: [{name: c, image: i}]}}"));
    var request = object("{spec: {boundObjectRef: {kind: Pod, apiVersion: v1, name: p}}}");
    assertEquals("cannot bind token for serviceaccount \"default\" to pod running with different serviceaccount name.",
        refused(() -> admin.post(
            ResourceTypes.SERVICE_ACCOUNTS, new ObjectKey("default", "default"), "token", request)));
    var token = admin.post(ResourceTypes.SERVICE_ACCOUNTS, new ObjectKey("default", "other"), "token", request);
    assertTrue(token.path("status").path("token").asText().startsWith("ey"));
  }
}
