package dev.keelson.orchestrator.rules.config;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.fields.core.v1.BindingField;
import dev.keelson.orchestrator.rules.fields.core.v1.ConfigMapField;
import dev.keelson.orchestrator.rules.fields.core.v1.EventField;
import dev.keelson.orchestrator.rules.fields.core.v1.LimitRangeField;
import dev.keelson.orchestrator.rules.fields.core.v1.NamespaceField;
import dev.keelson.orchestrator.rules.fields.core.v1.NodeField;
import dev.keelson.orchestrator.rules.fields.core.v1.ResourceQuotaField;
import dev.keelson.orchestrator.rules.fields.core.v1.SecretField;
import dev.keelson.orchestrator.value.NameRule;

/** The rules of namespaces, nodes, configuration, limits and events. */
public final class ConfigRules {
  public static final KindRules<?> NAMESPACE = KindRules.of(NamespaceField::of, Namespaces::check).named(NameRule.LABEL)
      .withUpdateCheck(Change.none()).status(Namespaces::validateStatus).with(PREFIX_RECHECKED);
  public static final KindRules<?> NODE = KindRules.of(NodeField::of, Nodes::validateCreate)
      .withUpdateCheck(Nodes::validateUpdate).status(Nodes::validateUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> BINDING = KindRules.of(BindingField::of, Nodes::binding);
  public static final KindRules<?> CONFIG_MAP = KindRules.of(ConfigMapField::of, ConfigMapsAndSecrets::configMap)
      .withUpdateCheck(ConfigMapsAndSecrets::configMapUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> SECRET = KindRules.of(SecretField::of, ConfigMapsAndSecrets::secret)
      .withUpdateCheck(ConfigMapsAndSecrets::secretUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> SERVICE_ACCOUNT = KindRules.NONE.with(PREFIX_RECHECKED);
  public static final KindRules<?> LIMIT_RANGE = KindRules.of(LimitRangeField::of, LimitRanges::check)
      .with(PREFIX_RECHECKED);
  public static final KindRules<?> RESOURCE_QUOTA = KindRules.of(ResourceQuotaField::of, Quotas::check,
      Quotas::validateUpdate).status(Quotas::validateStatus);
  public static final KindRules<?> EVENT = KindRules.of(EventField::of, Events::check).withGenericMetadata();

  /** The rules of events.k8s.io, applied after conversion to the core group. */
  public static final KindRules<?> EVENTS_API_EVENT = KindRules.of(EventField::of, Events::validateEventsApi)
      .withUpdateCheck(Events::validateEventsApiUpdate);

  private ConfigRules() {}
}
