package dev.keelson.orchestrator.measure;

import dev.keelson.orchestrator.admission.Lookup;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.discovery.AggregatedVersion;
import dev.keelson.orchestrator.discovery.Priority;
import dev.keelson.orchestrator.measure.NodeSummaries.Sample;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.selector.FieldSelector;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.selector.SelectableFields;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.APIResource;
import dev.keelson.orchestrator.types.meta.v1.APIResourceList;
import dev.keelson.orchestrator.types.meta.v1.ListMeta;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.metrics.v1beta1.ContainerMetrics;
import dev.keelson.orchestrator.types.metrics.v1beta1.NodeMetrics;
import dev.keelson.orchestrator.types.metrics.v1beta1.NodeMetricsList;
import dev.keelson.orchestrator.types.metrics.v1beta1.PodMetrics;
import dev.keelson.orchestrator.types.metrics.v1beta1.PodMetricsList;
import dev.keelson.orchestrator.view.View;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves the API group metrics.k8s.io, for clusters without a metrics-server. */
public final class ResourceMetrics {
  public static final GroupVersion VERSION = new GroupVersion("metrics.k8s.io", "v1beta1");

  /** The priority with which metrics-server registers. */
  private static final Priority PRIORITY = new Priority(100, 100);

  /** The interval over which the agents measure. */
  private static final String WINDOW = "15s";

  private final Lookup lookup;
  private final NodeSummaries summaries;

  public ResourceMetrics(Lookup lookup, NodeSummaries summaries) {
    this.lookup = lookup;
    this.summaries = summaries;
  }

  public static AggregatedVersion discovery() {
    var document = APIResourceList.empty()
        .setKind("APIResourceList").setApiVersion("v1").setGroupVersion(VERSION.toString());
    for (var each : List.of(Map.entry("nodes", "NodeMetrics"), Map.entry("pods", "PodMetrics"))) {
      document.editResources().add(APIResource.empty().setName(each.getKey()).setSingularName("")
          .setNamespaced(each.getKey().equals("pods")).setKind(each.getValue()).setVerbs(List.of("get", "list")));
    }
    return new AggregatedVersion(VERSION, PRIORITY, document.tree());
  }

  public void handle(ApiCall call) {
    var target = call.target();
    Function<ApiObject, String> node = switch (target.resource()) {
      case "nodes" -> ApiObject::name;
      case "pods" -> pod -> Pod.of(pod.json()).spec().nodeName();
      default -> throw Refusals.noSuchResource();
    };
    switch (call.info().verb()) {
      case "get" -> call.reply(200, metricsOf(target.resource(), target.namespace(), target.name(), node).json());
      case "list" -> call.reply(200, list(call, node).json());
      default -> throw Refusals.methodNotAllowed();
    }
  }

  private View metricsOf(String plural, String namespace, String name, Function<ApiObject, String> node) {
    var kind = plural.equals("pods") ? "podmetrics" : "nodemetrics";
    return lookup.findOrRead("", plural, namespace, name).map(ApiObject::of)
        .<View>flatMap(object -> {
          var sample = summaries.of(List.of(node.apply(object))).get(node.apply(object));
          return plural.equals("pods") ? ofPod(object, sample) : ofNode(object, sample);
        })
        .orElseThrow(() -> Refusals.notFound(
            VERSION.group(), kind, namespace.isEmpty() ? name : namespace + "/" + name));
  }

  private View list(ApiCall call, Function<ApiObject, String> node) {
    var plural = call.target().resource();
    var selector = LabelSelector.parse(call.query().text("labelSelector"));
    var fields = FieldSelector.parse(call.query().text("fieldSelector"));
    SelectableFields.NAMES.check(fields);
    var objects = lookup.list("", plural, call.target().namespace()).stream().map(ApiObject::of)
        .filter(object -> selector.matches(object.metadata().labels()))
        .filter(object -> fields.matches(SelectableFields.NAMES, object.json()))
        .filter(object -> !node.apply(object).isEmpty()).toList();
    var all = summaries.of(objects.stream().map(node).toList());
    if (plural.equals("pods")) {
      return PodMetricsList.empty().setKind("PodMetricsList").setApiVersion(VERSION.toString())
          .setMetadata(ListMeta.empty())
          .setItems(objects.stream().flatMap(pod -> ofPod(pod, all.get(node.apply(pod))).stream()).toList());
    }
    return NodeMetricsList.empty().setKind("NodeMetricsList").setApiVersion(VERSION.toString())
        .setMetadata(ListMeta.empty())
        .setItems(objects.stream().flatMap(each -> ofNode(each, all.get(each.name())).stream()).toList());
  }

  private static Optional<NodeMetrics> ofNode(ApiObject node, @Nullable Sample sample) {
    if (sample == null) {
      return Optional.empty();
    }
    var metrics = NodeMetrics.empty().setKind("NodeMetrics").setApiVersion(VERSION.toString())
        .setMetadata(metadata(node, sample)).setTimestampText(sample.time()).setWindow(WINDOW);
    sample.node().write(metrics.editUsage());
    return Optional.of(metrics);
  }

  /** Returns empty if there are no measurements, because the pod has just started or has terminated. */
  private static Optional<PodMetrics> ofPod(ApiObject pod, @Nullable Sample sample) {
    if (sample == null) {
      return Optional.empty();
    }
    var metrics = PodMetrics.empty().setKind("PodMetrics").setApiVersion(VERSION.toString())
        .setMetadata(metadata(pod, sample)).setTimestampText(sample.time()).setWindow(WINDOW);
    sample.pods().getOrDefault(pod.namespace() + "/" + pod.name(), Map.of()).forEach((name, usage) -> {
      var container = ContainerMetrics.empty().setName(name);
      usage.write(container.editUsage());
      metrics.editContainers().add(container);
    });
    return metrics.hasContainers() ? Optional.of(metrics) : Optional.empty();
  }

  private static ObjectMeta metadata(ApiObject object, Sample sample) {
    return ObjectMeta.empty().setName(object.name()).setNamespace(object.namespace()).omitEmpty()
        .setCreationTimestampText(sample.time()).setLabels(object.metadata().labels());
  }
}
