package dev.keelson.orchestrator.controller.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Listener;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.live.TestKinds;
import dev.keelson.orchestrator.live.TestKubelet;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuotaControllerTest {
  private static final ObjectKey QUOTA = new ObjectKey("default", "q");

  @TempDir
  private Path directory;

  private static void pod(ApiClient client, String name) {
    client.create(ResourceTypes.PODS, "default", Yaml.object("""
        metadata: {name: %s, namespace: default}
        spec: {containers: [{name: c, image: i, resources: {requests: {cpu: 500m}}}]}
        """.formatted(name)));
  }

  @Test
  void what_goes_is_given_back_and_what_comes_is_charged_once() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      pod(client, "before");
      client.create(ResourceTypes.RESOURCE_QUOTAS, "default", Yaml.object("""
          metadata: {name: q, namespace: default}
          spec: {hard: {pods: 2, requests.cpu: 2, count/deployments.apps: 1, services: 5}}
          """));
      api.run("resourcequota-controller", 1, QuotaController::new);
      var eventually = new Eventually(api, ResourceTypes.RESOURCE_QUOTAS);
      awaitUsed(eventually, client, "{\"count/deployments.apps\":\"0\",\"pods\":\"1\",\"requests.cpu\":\"500m\","
          + "\"services\":\"1\"}");
      pod(client, "second");
      assertEquals(Reason.FORBIDDEN, assertThrows(Refusal.class, () -> pod(client, "third")).reason());
      client.delete(ResourceTypes.PODS, new ObjectKey("default", "before"), Deletion.defaults().graceSeconds(0));
      awaitUsed(eventually, client, "{\"count/deployments.apps\":\"0\",\"pods\":\"1\",\"requests.cpu\":\"500m\","
          + "\"services\":\"1\"}");
      pod(client, "third");
    }
  }

  @Test
  void what_a_deletion_frees_is_given_back_for_any_kind() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      var things = TestKinds.define(client, "Thing", "v1");
      client.create(ResourceTypes.RESOURCE_QUOTAS, "default",
          Yaml.object("{metadata: {name: q, namespace: default}, spec: {hard: {count/things.example.com: 1}}}"));
      api.run("resourcequota-controller", 1, QuotaController::new);
      var eventually = new Eventually(api, ResourceTypes.RESOURCE_QUOTAS);
      awaitUsed(eventually, client, "{\"count/things.example.com\":\"0\"}");
      client.create(things, "default", Yaml.object("{metadata: {name: one, namespace: default}}"));
      awaitUsed(eventually, client, "{\"count/things.example.com\":\"1\"}");
      client.delete(things, new ObjectKey("default", "one"), Deletion.defaults());
      awaitUsed(eventually, client, "{\"count/things.example.com\":\"0\"}");
    }
  }

  @Test
  void claims_count_under_the_extended_resource_name_while_their_class_has_it() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      client.create(ResourceTypes.DEVICE_CLASSES, "",
          Yaml.object("{metadata: {name: gpu}, spec: {extendedResourceName: example.com/gpu}}"));
      client.create(ResourceTypes.RESOURCE_CLAIMS, "default", Yaml.object("""
          metadata: {name: two, namespace: default}
          spec: {devices: {requests: [{name: r, exactly: {deviceClassName: gpu, count: 2}}]}}
          """));
      client.create(ResourceTypes.RESOURCE_QUOTAS, "default",
          Yaml.object("{metadata: {name: q, namespace: default}, spec: {hard: {requests.example.com/gpu: 4}}}"));
      api.run("resourcequota-controller", 1, QuotaController::new);
      var eventually = new Eventually(api, ResourceTypes.RESOURCE_QUOTAS);
      awaitUsed(eventually, client, "{\"requests.example.com/gpu\":\"2\"}");

      client.delete(ResourceTypes.DEVICE_CLASSES, ObjectKey.of("gpu"), Deletion.defaults());
      awaitUsed(eventually, client, "{\"requests.example.com/gpu\":\"0\"}");
    }
  }

  /** Its node is lost, so nobody ends it; its successor must not wait for that. */
  @Test
  void a_pod_that_should_be_gone_for_long_uses_nothing() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      client.create(ResourceTypes.RESOURCE_QUOTAS, "default",
          Yaml.object("{metadata: {name: q, namespace: default}, spec: {hard: {pods: 1, count/pods: 5}}}"));
      var usual = api.context("resourcequota-controller", 1);
      var now = new AtomicReference<>(usual.clock().instant());
      var controller = new QuotaController(
          new ControllerContext(usual.client(), usual.informers(), usual.events(), now::get, usual.random()));
      receive(api, ResourceTypes.RESOURCE_QUOTAS);
      controller.reconcile(QUOTA);
      pod(client, "lost");
      new TestKubelet(client).bind(client.get(ResourceTypes.PODS, new ObjectKey("default", "lost")), "lost");
      client.delete(ResourceTypes.PODS, new ObjectKey("default", "lost"), Deletion.defaults());
      receive(api, ResourceTypes.RESOURCE_QUOTAS, ResourceTypes.PODS);
      now.set(now.get().plusSeconds(5));
      assertInstanceOf(Outcome.CheckAgainAfter.class, controller.reconcile(QUOTA));
      assertEquals("{\"count/pods\":\"1\",\"pods\":\"1\"}", used(client.get(ResourceTypes.RESOURCE_QUOTAS, QUOTA)));
      receive(api, ResourceTypes.RESOURCE_QUOTAS);
      now.set(now.get().plusSeconds(3_600));
      controller.reconcile(QUOTA);
      assertEquals("{\"count/pods\":\"1\",\"pods\":\"0\"}", used(client.get(ResourceTypes.RESOURCE_QUOTAS, QUOTA)));
    }
  }

  private static void receive(LiveApi api, ResourceType... types) {
    for (var type : types) {
      new Eventually(api, type).that(() -> "not heard: " + type, () ->
          versions(api.admin().list(type, Selection.ALL).items()).equals(versions(api.informers().of(type).all())));
    }
  }

  private static Set<String> versions(List<ObjectNode> objects) {
    return objects.stream().map(Metadata::resourceVersion).collect(Collectors.toSet());
  }

  /** The charge is there, and its pod is not: as when the quota's watch is ahead of that of the pods. */
  @Test
  void what_was_charged_a_moment_ago_is_not_given_back() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      client.create(ResourceTypes.RESOURCE_QUOTAS, "default",
          Yaml.object("{metadata: {name: q, namespace: default}, spec: {hard: {pods: 2}}}"));
      var quota = client.get(ResourceTypes.RESOURCE_QUOTAS, QUOTA);
      quota.set("status", Yaml.node("{hard: {pods: '2'}, used: {pods: '1'}}"));
      client.updateStatus(ResourceTypes.RESOURCE_QUOTAS, quota);
      var quotas = api.informers().of(ResourceTypes.RESOURCE_QUOTAS);
      new Eventually(api, ResourceTypes.RESOURCE_QUOTAS).that(() -> "the charge is not heard of",
          () -> quotas.get(QUOTA).filter(each -> used(each).equals("{\"pods\":\"1\"}")).isPresent());

      var now = new AtomicReference<>(Instant.EPOCH);
      var usual = api.context("resourcequota-controller", 1);
      var controller = new QuotaController(
          new ControllerContext(usual.client(), usual.informers(), usual.events(), now::get, usual.random()));
      assertInstanceOf(Outcome.CheckAgainAfter.class, controller.reconcile(QUOTA));
      assertEquals("{\"pods\":\"1\"}", used(client.get(ResourceTypes.RESOURCE_QUOTAS, QUOTA)));
      now.set(Instant.EPOCH.plusSeconds(1));
      assertEquals(Outcome.SETTLED, controller.reconcile(QUOTA));
      assertEquals("{\"pods\":\"0\"}", used(client.get(ResourceTypes.RESOURCE_QUOTAS, QUOTA)));
    }
  }

  /** Takes note of who is woken without any news. */
  private record Quiet(Set<ObjectKey> woken) implements Sources {
    @Override
    public void on(ResourceType type, Function<ObjectNode, Stream<ObjectKey>> keys) {}

    @Override
    public void on(ResourceType type, Listener listener) {}

    @Override
    public void unwatch(ResourceType type) {}

    @Override
    public void enqueue(ObjectKey key) {
      woken.add(key);
    }

    @Override
    public void enqueueAfter(ObjectKey key, Duration delay) {
      woken.add(key);
    }

    @Override
    public void every(Duration period, Supplier<Stream<ObjectKey>> keys) {}
  }

  @Test
  void only_news_wake_quotas_for_kinds_that_are_followed_from_the_start() {
    try (var api = LiveApi.start(directory)) {
      api.admin().create(ResourceTypes.RESOURCE_QUOTAS, "default",
          Yaml.object("{metadata: {name: q, namespace: default}, spec: {hard: {pods: 2}}}"));
      var controller = new QuotaController(api.context("resourcequota-controller", 1));
      api.informers().synced().join();
      var sources = new Quiet(new HashSet<>());
      controller.watch(sources);
      assertEquals(Set.of(), sources.woken());
    }
  }

  private static String used(ObjectNode quota) {
    return quota.path("status").path("used").toString();
  }

  private static void awaitUsed(Eventually eventually, ApiClient client, String used) {
    eventually.that(() -> "used: " + client.get(ResourceTypes.RESOURCE_QUOTAS, QUOTA).path("status"),
        () -> used(client.get(ResourceTypes.RESOURCE_QUOTAS, QUOTA)).equals(used));
  }
}
