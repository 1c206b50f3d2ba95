package dev.keelson.orchestrator.rules.network;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.fields.core.v1.EndpointsField;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import dev.keelson.orchestrator.rules.fields.discovery.v1.EndpointSliceField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IPAddressField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressClassField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressField;
import dev.keelson.orchestrator.rules.fields.networking.v1.NetworkPolicyField;
import dev.keelson.orchestrator.rules.fields.networking.v1.ServiceCIDRField;
import dev.keelson.orchestrator.value.NameRule;

/** The rules of services and their addresses, endpoints, ingresses and network policies. */
public final class NetworkRules {
  public static final KindRules<?> SERVICE = KindRules.of(ServiceField::of, Services::check).named(NameRule.OLD_LABEL)
      .withUpdateCheck(Services::validateUpdate).status(Services::validateStatusUpdate);
  /** The part of a Service's rules that allocation depends on. The old Service may be empty. */
  public static final Change<ServiceField> CLUSTER_IPS =
      (service, old) -> ClusterIps.check(service.spec(), Services.headless(old.spec()));
  public static final KindRules<?> ENDPOINTS = KindRules.of(EndpointsField::of, Endpoints::check)
      .with(PREFIX_RECHECKED);
  public static final KindRules<?> ENDPOINT_SLICE = KindRules.of(EndpointSliceField::of, Endpoints::slice)
      .withUpdateCheck(Endpoints::validateSliceUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> INGRESS = KindRules.of(IngressField::of, Ingresses::validateCreate)
      .withUpdateCheck(Change.rechecked(Ingresses::check)).status(Ingresses::validateStatusUpdate)
      .with(PREFIX_RECHECKED);
  public static final KindRules<?> INGRESS_CLASS =
      KindRules.of(IngressClassField::of, Ingresses::ingressClass, Ingresses::validateClassUpdate)
          .with(PREFIX_RECHECKED);
  public static final KindRules<?> NETWORK_POLICY = KindRules.of(NetworkPolicyField::of, Policies::check)
      .with(PREFIX_RECHECKED);
  public static final KindRules<?> IP_ADDRESS =
      KindRules.of(IPAddressField::of, ServiceAddresses::address, ServiceAddresses::validateAddressUpdate)
          .named(NameRule.ADDRESS).with(PREFIX_RECHECKED);
  public static final KindRules<?> SERVICE_CIDR = KindRules.of(ServiceCIDRField::of, ServiceAddresses::networks)
      .withUpdateCheck(ServiceAddresses::validateCidrUpdate);

  private NetworkRules() {}
}
