package dev.keelson.orchestrator.kind;

import static dev.keelson.orchestrator.defaults.Defaults.withStatus;
import static dev.keelson.orchestrator.kind.BuiltInKind.kind;
import static dev.keelson.orchestrator.selector.SelectableFields.NAMES;

import dev.keelson.orchestrator.allocate.CarryOver;
import dev.keelson.orchestrator.convert.Conversion;
import dev.keelson.orchestrator.defaults.CoreDefaults;
import dev.keelson.orchestrator.defaults.Defaults;
import dev.keelson.orchestrator.defaults.PodDefaults;
import dev.keelson.orchestrator.defaults.ServiceDefaults;
import dev.keelson.orchestrator.defaults.VolumeDefaults;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.config.ConfigRules;
import dev.keelson.orchestrator.rules.network.NetworkRules;
import dev.keelson.orchestrator.rules.pod.PodRules;
import dev.keelson.orchestrator.rules.storage.StorageRules;
import dev.keelson.orchestrator.rules.workload.WorkloadRules;
import dev.keelson.orchestrator.selector.SelectableFields;
import dev.keelson.orchestrator.table.CoreColumns;
import dev.keelson.orchestrator.table.EventColumns;
import dev.keelson.orchestrator.table.NetworkColumns;
import dev.keelson.orchestrator.table.PodColumns;
import dev.keelson.orchestrator.table.StorageColumns;
import dev.keelson.orchestrator.table.Tables;
import dev.keelson.orchestrator.table.WorkloadColumns;
import java.util.List;

/** The kinds of the core group, {@code v1}, as {@link EveryKind} has the others. */
final class CoreKinds {
  private static final String CORE = "";

  private static final Strategy.Step POD_TEMPLATE = OffFeatures.ofPods("spec", "template", "spec");

  static final List<BuiltInKind> ALL = List.of(
      kind(CORE, "Binding",
          Defaults.NONE, ConfigRules.BINDING, NAMES, Tables.PLAIN, Strategy.PLAIN),
      kind(CORE, "ComponentStatus",
          Defaults.NONE, KindRules.NONE, NAMES, CoreColumns.COMPONENT_STATUS, Strategy.PLAIN),
      kind(CORE, "ConfigMap",
          Defaults.NONE, ConfigRules.CONFIG_MAP, NAMES, CoreColumns.CONFIG_MAP, Strategy.PLAIN),
      kind(CORE, "Endpoints",
          CoreDefaults::endpoints, NetworkRules.ENDPOINTS, NAMES, NetworkColumns.ENDPOINTS, Strategy.PLAIN),
      kind(CORE, "Event",
          Defaults.NONE, ConfigRules.EVENT.withAnyFinalizers(),
          SelectableFields.of("involvedObject.kind", "involvedObject.namespace", "involvedObject.name",
              "involvedObject.uid", "involvedObject.apiVersion", "involvedObject.resourceVersion",
              "involvedObject.fieldPath", "reason", "reportingComponent", "source:source.component|reportingComponent",
              "type"),
          EventColumns.EVENT,
          Strategy.PLAIN)
          .version("events.k8s.io/v1", Conversion.EVENT),
      kind("events.k8s.io", "Event",
          Defaults.NONE, ConfigRules.NEW_EVENT,
          SelectableFields.of("regarding.kind", "regarding.namespace", "regarding.name", "regarding.uid",
              "regarding.apiVersion", "regarding.resourceVersion", "regarding.fieldPath", "reason",
              "reportingController", "type"),
          EventColumns.EVENT,
          Strategy.PLAIN),
      kind(CORE, "LimitRange",
          CoreDefaults::limitRange, ConfigRules.LIMIT_RANGE, NAMES, Tables.PLAIN, Strategy.PLAIN),
      kind(CORE, "Namespace",
          withStatus(CoreDefaults::namespace), ConfigRules.NAMESPACE,
          SelectableFields.of("status.phase"), CoreColumns.NAMESPACE,
          Strategy.create(NamespaceFinalizer::begin).update(NamespaceFinalizer::keep)),
      kind(CORE, "Node",
          withStatus(CoreDefaults::node), ConfigRules.NODE,
          SelectableFields.of("spec.unschedulable=false"), CoreColumns.NODE,
          Strategy.create(FirstStatus::empty).without(OffFeatures::dropOfNode)),
      kind(CORE, "PersistentVolumeClaim",
          withStatus(VolumeDefaults::claim), StorageRules.PERSISTENT_VOLUME_CLAIM,
          NAMES, StorageColumns.PERSISTENT_VOLUME_CLAIM,
          Strategy.create(FirstStatus::volume).without(OffFeatures::ofClaim)),
      kind(CORE, "PersistentVolume",
          withStatus(VolumeDefaults::persistentVolume), StorageRules.PERSISTENT_VOLUME,
          NAMES, StorageColumns.PERSISTENT_VOLUME,
          Strategy.create(FirstStatus::persistentVolume).without(OffFeatures::dropOfVolume)),
      kind(CORE, "Pod",
          withStatus(PodDefaults::pod), PodRules.POD,
          SelectableFields.of("spec.nodeName", "spec.restartPolicy", "spec.schedulerName", "spec.serviceAccountName",
              "spec.hostNetwork=false", "status.phase", "status.podIP", "status.podIPs", "status.nominatedNodeName",
              "spec.host:spec.nodeName"),
          PodColumns.POD,
          PodStrategy.STRATEGY),
      kind(CORE, "PodTemplate",
          PodDefaults::podTemplate, PodRules.POD_TEMPLATE,
          NAMES, PodColumns.POD_TEMPLATE, Strategy.PLAIN.without(OffFeatures.ofPods("template", "spec"))),
      kind(CORE, "ReplicationController",
          withStatus(CoreDefaults::replicationController), WorkloadRules.REPLICATION_CONTROLLER,
          SelectableFields.of("status.replicas=0"), WorkloadColumns.REPLICATION_CONTROLLER,
          Strategy.create(FirstStatus::replicas).without(POD_TEMPLATE)),
      kind(CORE, "ResourceQuota",
          withStatus(CoreDefaults::quota), ConfigRules.RESOURCE_QUOTA,
          NAMES, CoreColumns.RESOURCE_QUOTA, Strategy.create(FirstStatus::empty)),
      kind(CORE, "Secret",
          CoreDefaults::secret, ConfigRules.SECRET,
          SelectableFields.of("type"), CoreColumns.SECRET, Strategy.PLAIN),
      kind(CORE, "ServiceAccount",
          Defaults.NONE, ConfigRules.SERVICE_ACCOUNT, NAMES, CoreColumns.SERVICE_ACCOUNT,
          Strategy.PLAIN.without(OffFeatures::dropOfAccount)),
      kind(CORE, "Service",
          withStatus(ServiceDefaults::service), NetworkRules.SERVICE,
          SelectableFields.of("spec.clusterIP", "spec.type"), NetworkColumns.SERVICE,
          Strategy.create(CarryOver::normalize).and(FirstStatus::balanced).update(NetworkStrategies::service)));

  private CoreKinds() {}
}
