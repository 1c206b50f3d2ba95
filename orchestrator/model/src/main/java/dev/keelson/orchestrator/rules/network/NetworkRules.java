package dev.keelson.orchestrator.rules.network;

import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;

import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.value.NameRule;

/** The rules of services and their addresses, endpoints, ingresses and network policies. */
public final class NetworkRules {
  public static final KindRules SERVICE = KindRules.of(Services::check)
      .named(NameRule.OLD_LABEL).changing(Services::changed).status(Services::statusChanged);
  /** The part of a Service's rules that allocation depends on. The old Service may be empty. */
  public static final Change CLUSTER_IPS =
      (service, old) -> ClusterIps.check(service.at("spec"), Services.headless(old.at("spec")));
  public static final KindRules ENDPOINTS = KindRules.of(Endpoints::check).with(PREFIX_RECHECKED);
  public static final KindRules ENDPOINT_SLICE = KindRules.of(Endpoints::slice).changing(Endpoints::sliceChanged)
      .with(PREFIX_RECHECKED);
  public static final KindRules INGRESS =
      KindRules.of(Ingresses::created).changing(Change.rechecked(Ingresses::check))
          .status(Ingresses::statusChanged).with(PREFIX_RECHECKED);
  public static final KindRules INGRESS_CLASS =
      KindRules.of(Ingresses::ingressClass, Ingresses::ingressClassChanged).with(PREFIX_RECHECKED);
  public static final KindRules NETWORK_POLICY = KindRules.of(Policies::check).with(PREFIX_RECHECKED);
  public static final KindRules IP_ADDRESS =
      KindRules.of(ServiceAddresses::address, ServiceAddresses::addressChanged).named(NameRule.ADDRESS)
          .with(PREFIX_RECHECKED);
  public static final KindRules SERVICE_CIDR =
      KindRules.of(ServiceAddresses::networks).changing(ServiceAddresses::changed);

  private NetworkRules() {}
}
