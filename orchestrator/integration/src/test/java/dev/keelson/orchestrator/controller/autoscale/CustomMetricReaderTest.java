package dev.keelson.orchestrator.controller.autoscale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.ExtensionServer;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.live.TestKubelet;
import dev.keelson.orchestrator.object.ObjectKey;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The autoscaler with metrics that another server has. */
final class CustomMetricReaderTest {
  private static final ResourceType SERVICES =
      new ResourceType("apiregistration.k8s.io", "v1", "apiservices", "APIService");
  private static final ObjectKey WEB = new ObjectKey("default", "web");

  @TempDir
  private Path directory;

  @TempDir
  private Path serverKeys;

  private LiveApi api;

  /** Two pods are ready, of a deployment that nobody else looks after. */
  @BeforeEach
  void start() {
    api = LiveApi.startReachingLoopback(directory);
    var deployment = api.admin().create(ResourceTypes.DEPLOYMENTS, "default", Yaml.object("""
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: a}]}}
        """));
    deployment.withObjectProperty("status").put("replicas", 2);
    api.admin().updateStatus(ResourceTypes.DEPLOYMENTS, deployment);
    for (var name : new String[] {"a", "b"}) {
      var pod = api.admin().create(ResourceTypes.PODS, "default", Yaml.object(
          "{metadata: {name: " + name + ", labels: {app: web}}, spec: {containers: [{name: c, image: a}]}}"));
      assertTrue(new TestKubelet(api.admin()).run(pod));
    }
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private void scale(String name, String metrics) {
    api.admin().create(ResourceTypes.HORIZONTAL_POD_AUTOSCALERS, "default", Yaml.object("""
        metadata: {name: %s}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
          maxReplicas: 9
          metrics: %s
        """.formatted(name, metrics)));
  }

  private void register(String group, ExtensionServer server) {
    api.admin().create(SERVICES, "", Yaml.object("{metadata: {name: v1beta1." + group + "}, spec: {group: " + group
        + ", version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100, caBundle: " + server.authorities()
        + ", service: {namespace: default, name: extra, port: " + server.port() + "}}}"));
    new Eventually(api, SERVICES).that(() -> group + " is never available", () ->
        api.admin().get(SERVICES, ObjectKey.of("v1beta1." + group)).at("/status/conditions/0/status").asText()
            .equals("True"));
  }

  private ObjectNode status(ObjectKey autoscaler) {
    return (ObjectNode) api.admin().get(ResourceTypes.HORIZONTAL_POD_AUTOSCALERS, autoscaler).path("status");
  }

  private static void put(Map<String, String> pages, String group, String path, String items) {
    var root = "/apis/" + group + ".metrics.k8s.io/v1beta1";
    pages.put(root, "{\"kind\": \"APIResourceList\", \"apiVersion\": \"v1\", \"groupVersion\": \"" + group
        + ".metrics.k8s.io/v1beta1\", \"resources\": []}");
    pages.put(root + path, Yaml.object("{kind: MetricValueList, items: " + items + "}").toString());
  }

  @Test
  void the_metric_that_wants_most_pods_decides() throws Exception {
    var pages = new HashMap<String, String>();
    // Each pod should have 100 of them: this wants 4.
    put(pages, "custom", "/namespaces/default/pods/*/requests",
        "[{describedObject: {name: a}, value: '300'}, {describedObject: {name: b}, value: '100'}]");
    // Half too slow for two: this wants 3.
    put(pages, "custom", "/namespaces/default/services/web/delay", "[{value: 1500m}]");
    // 50 tasks, of which each pod does 10: this wants 5.
    put(pages, "external", "/namespaces/default/tasks", "[{value: '20'}, {value: '30'}]");
    api.admin().create(ResourceTypes.SERVICES, "default",
        Yaml.object("{metadata: {name: extra}, spec: {type: ExternalName, externalName: localhost}}"));
    try (var server = new ExtensionServer(api, serverKeys, pages)) {
      register("custom.metrics.k8s.io", server);
      register("external.metrics.k8s.io", server);
      scale("web", """
          [{type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: '100'}}},
              {type: Object, object: {metric: {name: delay}, target: {type: Value, value: '1'},
                describedObject: {apiVersion: v1, kind: Service, name: web}}},
              {type: External, external: {metric: {name: tasks, selector: {matchLabels: {kind: mail}}},
                target: {type: AverageValue, averageValue: '10'}}}]""");
      api.run("horizontal-pod-autoscaler", 1, AutoscaleController::new);
      new Eventually(api, ResourceTypes.DEPLOYMENTS).that(() -> "never 5: " + status(WEB), () ->
          api.admin().get(ResourceTypes.DEPLOYMENTS, WEB).at("/spec/replicas").asInt() == 5);
      new Eventually(api, ResourceTypes.HORIZONTAL_POD_AUTOSCALERS).that(() -> "" + status(WEB),
          () -> status(WEB).path("currentMetrics").size() == 3);
      assertEquals(Yaml.node("""
          - {type: Pods, pods: {metric: {name: requests}, current: {averageValue: '200'}}}
          - {type: Object, object: {metric: {name: delay}, current: {value: 1500m},
              describedObject: {apiVersion: v1, kind: Service, name: web}}}
          - {type: External, external: {metric: {name: tasks, selector: {matchLabels: {kind: mail}}},
              current: {averageValue: '25'}}}
          """), status(WEB).path("currentMetrics"));
    }
  }

  @Test
  void a_metric_that_nobody_has_is_named_as_kubernetes_names_it() {
    scale("web", "[{type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: '1'}}}]");
    api.run("horizontal-pod-autoscaler", 1, AutoscaleController::new);
    awaitReason(WEB, "FailedGetPodsMetric");
    assertEquals("the HPA was unable to compute the replica count: unable to get metric requests: unable to fetch"
        + " metrics from custom metrics API: no custom metrics API (custom.metrics.k8s.io) registered",
        status(WEB).at("/conditions/1/message").asText());
  }

  @Test
  void two_that_scale_the_same_pods_leave_them_alone() {
    scale("one", "[{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]");
    scale("two", "[{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]");
    api.run("horizontal-pod-autoscaler", 1, AutoscaleController::new);
    new Eventually(api, ResourceTypes.HORIZONTAL_POD_AUTOSCALERS).that(() -> "nobody says it", () ->
        api.admin().list(ResourceTypes.HORIZONTAL_POD_AUTOSCALERS, Selection.ALL)
            .items().stream().anyMatch(each -> each.at("/status/conditions/1/message").asText()
                .equals("pods by selector app=web are controlled by multiple HPAs: [default/one default/two]")));
  }

  private void awaitReason(ObjectKey autoscaler, String reason) {
    new Eventually(api, ResourceTypes.HORIZONTAL_POD_AUTOSCALERS).that(() -> "" + status(autoscaler), () ->
        status(autoscaler).at("/conditions/1/reason").asText().equals(reason));
  }
}
