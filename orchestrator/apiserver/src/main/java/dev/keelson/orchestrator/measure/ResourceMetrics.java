package dev.keelson.orchestrator.measure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.discovery.AggregatedVersion;
import dev.keelson.orchestrator.discovery.Priority;
import dev.keelson.orchestrator.measure.NodeSummaries.Summary;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.selector.FieldSelector;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.SelectableFields;
import dev.keelson.orchestrator.status.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The API group metrics.k8s.io, for clusters without a metrics-server. */
public final class ResourceMetrics {
  public static final GroupVersion VERSION = new GroupVersion("metrics.k8s.io", "v1beta1");

  /** As metrics-server registers itself. */
  private static final Priority PRIORITY = new Priority(100, 100);

  /** Over which time the agents measure. */
  private static final String WINDOW = "15s";

  private final Lookup lookup;
  private final NodeSummaries summaries;

  public ResourceMetrics(Lookup lookup, NodeSummaries summaries) {
    this.lookup = lookup;
    this.summaries = summaries;
  }

  /** The entry for discovery. */
  public static AggregatedVersion discovery() {
    var document = JsonNodeFactory.instance.objectNode()
        .put("kind", "APIResourceList").put("apiVersion", "v1").put("groupVersion", VERSION.toString());
    var resources = document.putArray("resources");
    for (var each : List.of(Map.entry("nodes", "NodeMetrics"), Map.entry("pods", "PodMetrics"))) {
      resources.addObject().put("name", each.getKey()).put("singularName", "")
          .put("namespaced", each.getKey().equals("pods")).put("kind", each.getValue())
          .putArray("verbs").add("get").add("list");
    }
    return new AggregatedVersion(VERSION, PRIORITY, document);
  }

  /** Answers a call for a resource of this group. */
  public void answer(ApiCall call) {
    var target = call.target();
    Function<ObjectNode, String> node = switch (target.resource()) {
      case "nodes" -> Metadata::name;
      case "pods" -> pod -> pod.path("spec").path("nodeName").asText("");
      default -> throw Refusals.noSuchResource();
    };
    switch (call.info().verb()) {
      case "get" -> call.reply(200, one(target.resource(), target.namespace(), target.name(), node));
      case "list" -> call.reply(200, list(call, node));
      default -> throw Refusals.methodNotAllowed();
    }
  }

  private ObjectNode one(String plural, String namespace, String name, Function<ObjectNode, String> node) {
    var kind = plural.equals("pods") ? "podmetrics" : "nodemetrics";
    return lookup.sure("", plural, namespace, name)
        .flatMap(object -> metrics(plural, object, summaries.of(List.of(node.apply(object))).get(node.apply(object))))
        .orElseThrow(() -> Refusals.notFound(
            VERSION.group(), kind, namespace.isEmpty() ? name : namespace + "/" + name));
  }

  private ObjectNode list(ApiCall call, Function<ObjectNode, String> node) {
    var plural = call.target().resource();
    var selector = LabelSelector.parse(call.query().text("labelSelector"));
    var fields = FieldSelector.parse(call.query().text("fieldSelector"));
    SelectableFields.NAMES.check(fields);
    var objects = lookup.list("", plural, call.target().namespace()).stream()
        .filter(object -> selector.matches(object.path("metadata").path("labels")))
        .filter(object -> fields.matches(SelectableFields.NAMES, object))
        .filter(object -> !node.apply(object).isEmpty()).toList();
    var all = summaries.of(objects.stream().map(node).toList());
    var list = object(plural.equals("pods") ? "PodMetricsList" : "NodeMetricsList");
    list.putObject("metadata");
    var items = new ArrayList<JsonNode>();
    objects.forEach(object -> metrics(plural, object, all.get(node.apply(object))).ifPresent(items::add));
    list.putArray("items").addAll(items);
    return list;
  }

  private static ObjectNode object(String kind) {
    return JsonNodeFactory.instance.objectNode().put("kind", kind).put("apiVersion", VERSION.toString());
  }

  /** Empty if there are no measurements, because a pod has just started or has ended. */
  private static Optional<ObjectNode> metrics(
      String plural, ObjectNode object, @Nullable Summary summary) {
    if (summary == null) {
      return Optional.empty();
    }
    boolean pods = plural.equals("pods");
    var metrics = object(pods ? "PodMetrics" : "NodeMetrics");
    var metadata = metrics.putObject("metadata").put("name", Metadata.name(object));
    if (pods) {
      metadata.put("namespace", Metadata.namespace(object));
    }
    metadata.put("creationTimestamp", summary.time());
    Optional.ofNullable(object.at("/metadata/labels")).filter(JsonNode::isObject)
        .ifPresent(labels -> metadata.set("labels", labels));
    metrics.put("timestamp", summary.time()).put("window", WINDOW);
    if (!pods) {
      summary.node().write(metrics.putObject("usage"));
      return Optional.of(metrics);
    }
    var containers = metrics.putArray("containers");
    summary.pods().getOrDefault(Metadata.namespace(object) + "/" + Metadata.name(object), Map.of())
        .forEach((name, usage) -> usage.write(containers.addObject().put("name", name).putObject("usage")));
    return containers.isEmpty() ? Optional.empty() : Optional.of(metrics);
  }
}
