package dev.keelson.orchestrator.warning;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.stream.Stream;

/** Warns of deprecated and ineffective fields of Services, EndpointSlices and Ingresses. */
public final class NetworkWarnings {
  private static final String OLD_HINTS = "service.kubernetes.io/topology-aware-hints";
  private static final String OLD_CLASS = "kubernetes.io/ingress.class";

  private NetworkWarnings() {}

  public static void ofService(FieldValue service, Findings found) {
    var spec = service.at("spec");
    if (service.at("metadata", "annotations").key(OLD_HINTS).present()) {
      found.add("annotation " + OLD_HINTS + " is deprecated, please use service.kubernetes.io/topology-mode instead");
    }
    if (service.release().atLeast(Release.V1_34) && spec.at("type").is("ClusterIP")
        && spec.at("clusterIP").is("None")) {
      ofHeadless(spec, found);
    }
    boolean hasExternalIps = !spec.at("externalIPs").blank();
    if (hasExternalIps && service.release().atLeast(Release.V1_36)) {
      found.add("spec.externalIPs is deprecated and may no longer be implemented in some clusters");
    }
    AddressWarnings.find("Service", service, found);
    boolean isAlias = spec.at("type").is("ExternalName");
    if (isAlias && hasExternalIps) {
      found.add("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
    }
    if (!isAlias && !spec.at("externalName").blank()) {
      found.add("spec.externalName is ignored when spec.type is not \"ExternalName\"");
    }
    if (spec.at("trafficDistribution").is("PreferClose") && service.release().atLeast(Release.V1_35)) {
      found.add(spec.at("trafficDistribution"), "\"PreferClose\" is deprecated; use \"PreferSameZone\"");
    }
  }

  private static void ofHeadless(FieldValue spec, Findings found) {
    Stream.of("loadBalancerIP", "externalIPs").filter(field -> !spec.at(field).blank())
        .forEach(field -> found.add("spec." + field + " is ignored for headless services"));
    if (spec.at("sessionAffinity").is("ClientIP")) {
      found.add("spec.SessionAffinity is ignored for headless services");
    }
  }

  public static void ofNewSlice(FieldValue slice, Findings found) {
    if (slice.at("addressType").is("FQDN")) {
      found.add("spec.addressType: FQDN endpoints are deprecated");
    }
  }

  public static void ofNewIngress(FieldValue ingress, Findings found) {
    if (ingress.at("metadata", "annotations").key(OLD_CLASS).present()
        && !ingress.at("spec", "ingressClassName").present()) {
      found.add("annotation \"" + OLD_CLASS + "\" is deprecated, please use 'spec.ingressClassName' instead");
    }
  }
}
