package dev.keelson.orchestrator.kind;

import static dev.keelson.orchestrator.kind.BuiltInKind.NO_DEFAULTS;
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
import dev.keelson.orchestrator.table.TableConverter;
import dev.keelson.orchestrator.table.WorkloadColumns;
import dev.keelson.orchestrator.types.core.v1.Binding;
import dev.keelson.orchestrator.types.core.v1.ComponentStatus;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Endpoints;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.LimitRange;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodTemplate;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.core.v1.ServiceAccount;
import java.util.List;

/** The kinds of the core group, {@code v1}. {@link KindCatalog} lists the others. */
final class CoreKinds {

  static final List<BuiltInKind> ALL = List.of(
      kind(Binding.TYPE, NO_DEFAULTS, ConfigRules.BINDING,
          NAMES, TableConverter.PLAIN, Strategy.PLAIN),
      kind(ComponentStatus.TYPE, NO_DEFAULTS, KindRules.NONE,
          NAMES, CoreColumns.COMPONENT_STATUS, Strategy.PLAIN),
      kind(ConfigMap.TYPE, NO_DEFAULTS, ConfigRules.CONFIG_MAP,
          NAMES, CoreColumns.CONFIG_MAP, Strategy.PLAIN),
      kind(Endpoints.TYPE, CoreDefaults::endpoints, NetworkRules.ENDPOINTS,
          NAMES, NetworkColumns.ENDPOINTS, Strategy.PLAIN),
      kind(Event.TYPE, NO_DEFAULTS, ConfigRules.EVENT.withAnyFinalizers(),
          SelectableFields.of("involvedObject.kind", "involvedObject.namespace", "involvedObject.name",
              "involvedObject.uid", "involvedObject.apiVersion", "involvedObject.resourceVersion",
              "involvedObject.fieldPath", "reason", "reportingComponent", "source:source.component|reportingComponent",
              "type"),
          EventColumns.EVENT, Strategy.PLAIN)
          .version("events.k8s.io/v1", Conversion.EVENT),
      new BuiltInKind("events.k8s.io", "Event",
          Defaults.NONE, ConfigRules.EVENTS_API_EVENT,
          SelectableFields.of("regarding.kind", "regarding.namespace", "regarding.name", "regarding.uid",
              "regarding.apiVersion", "regarding.resourceVersion", "regarding.fieldPath", "reason",
              "reportingController", "type"),
          EventColumns.EVENT,
          Strategy.PLAIN, List.of()),
      kind(LimitRange.TYPE, CoreDefaults::limitRange, ConfigRules.LIMIT_RANGE,
          NAMES, TableConverter.PLAIN, Strategy.PLAIN),
      kind(Namespace.TYPE, CoreDefaults::namespace, ConfigRules.NAMESPACE,
          SelectableFields.of("status.phase"), CoreColumns.NAMESPACE,
          Strategy.of(Namespace.TYPE).create(NamespaceFinalizer::onCreate).update(NamespaceFinalizer::onUpdate))
          .withStatus(),
      kind(Node.TYPE, CoreDefaults::node, ConfigRules.NODE,
          SelectableFields.of("spec.unschedulable=false"), CoreColumns.NODE,
          Strategy.of(Node.TYPE).create(InitialStatus::empty).withDropDisabled(DisabledFields::dropFromNode))
          .withStatus(),
      kind(PersistentVolumeClaim.TYPE, VolumeDefaults::claim, StorageRules.PERSISTENT_VOLUME_CLAIM,
          NAMES, StorageColumns.PERSISTENT_VOLUME_CLAIM,
          Strategy.of(PersistentVolumeClaim.TYPE).create(InitialStatus::claim)
          .withDropDisabled(DisabledFields::prepareClaim)).withStatus(),
      kind(PersistentVolume.TYPE, VolumeDefaults::persistentVolume, StorageRules.PERSISTENT_VOLUME,
          NAMES, StorageColumns.PERSISTENT_VOLUME,
          Strategy.of(PersistentVolume.TYPE)
              .create(InitialStatus::persistentVolume)
              .withDropDisabled(DisabledFields::dropFromVolume))
          .withStatus(),
      kind(Pod.TYPE, PodDefaults::pod, PodRules.POD,
          SelectableFields.of("spec.nodeName", "spec.restartPolicy", "spec.schedulerName", "spec.serviceAccountName",
              "spec.hostNetwork=false", "status.phase", "status.podIP", "status.podIPs", "status.nominatedNodeName",
              "spec.host:spec.nodeName"),
          PodColumns.POD, PodStrategy.STRATEGY)
          .withStatus(),
      kind(PodTemplate.TYPE, PodDefaults::podTemplate, PodRules.POD_TEMPLATE,
          NAMES, PodColumns.POD_TEMPLATE,
          Strategy.of(PodTemplate.TYPE).template(PodTemplate::template)),
      kind(ReplicationController.TYPE, CoreDefaults::replicationController, WorkloadRules.REPLICATION_CONTROLLER,
          SelectableFields.of("status.replicas=0"), WorkloadColumns.REPLICATION_CONTROLLER,
          Strategy.of(ReplicationController.TYPE)
              .create(InitialStatus::replicationController)
              .template(controller -> controller.spec().template()))
          .withStatus(),
      kind(ResourceQuota.TYPE, CoreDefaults::quota, ConfigRules.RESOURCE_QUOTA,
          NAMES, CoreColumns.RESOURCE_QUOTA,
          Strategy.PLAIN.create(InitialStatus::empty))
          .withStatus(),
      kind(Secret.TYPE, CoreDefaults::secret, ConfigRules.SECRET,
          SelectableFields.of("type"), CoreColumns.SECRET, Strategy.PLAIN),
      kind(ServiceAccount.TYPE, NO_DEFAULTS, ConfigRules.SERVICE_ACCOUNT,
          NAMES, CoreColumns.SERVICE_ACCOUNT,
          Strategy.of(ServiceAccount.TYPE).withDropDisabled(DisabledFields::dropFromAccount)),
      kind(Service.TYPE, ServiceDefaults::service, NetworkRules.SERVICE,
          SelectableFields.of("spec.clusterIP", "spec.type"), NetworkColumns.SERVICE,
          Strategy.of(Service.TYPE)
              .create(CarryOver::normalize)
              .create(InitialStatus::service)
              .update(NetworkStrategies::service))
          .withStatus());

  private CoreKinds() {}
}
