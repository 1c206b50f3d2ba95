package dev.keelson.orchestrator.warning;

import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceSpecField;
import dev.keelson.orchestrator.rules.fields.discovery.v1.EndpointSliceField;
import dev.keelson.orchestrator.rules.fields.networking.v1.IngressField;
import java.util.stream.Stream;

/** Warns of deprecated and ineffective fields of Services, EndpointSlices and Ingresses. */
public final class NetworkWarnings {
  private static final String OLD_HINTS = "service.kubernetes.io/topology-aware-hints";
  private static final String OLD_CLASS = "kubernetes.io/ingress.class";

  private NetworkWarnings() {}

  public static void ofService(ServiceField service, Findings found) {
    var spec = service.spec();
    if (service.metadata().annotations().key(OLD_HINTS).present()) {
      found.add("annotation " + OLD_HINTS + " is deprecated, please use service.kubernetes.io/topology-mode instead");
    }
    if (service.release().atLeast(Release.V1_34) && spec.type().is("ClusterIP")
        && spec.clusterIP().is("None")) {
      ofHeadless(spec, found);
    }
    boolean hasExternalIps = !spec.externalIPs().blank();
    if (hasExternalIps && service.release().atLeast(Release.V1_36)) {
      found.add("spec.externalIPs is deprecated and may no longer be implemented in some clusters");
    }
    AddressWarnings.find("Service", service, found);
    boolean isAlias = spec.type().is("ExternalName");
    if (isAlias && hasExternalIps) {
      found.add("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
    }
    if (!isAlias && !spec.externalName().blank()) {
      found.add("spec.externalName is ignored when spec.type is not \"ExternalName\"");
    }
    if (spec.trafficDistribution().is("PreferClose") && service.release().atLeast(Release.V1_35)) {
      found.add(spec.trafficDistribution(), "\"PreferClose\" is deprecated; use \"PreferSameZone\"");
    }
  }

  private static void ofHeadless(ServiceSpecField spec, Findings found) {
    Stream.of(spec.loadBalancerIP(), spec.externalIPs()).filter(field -> !field.blank())
        .forEach(field -> found.add(field.path() + " is ignored for headless services"));
    if (spec.sessionAffinity().is("ClientIP")) {
      found.add("spec.SessionAffinity is ignored for headless services");
    }
  }

  public static void ofNewSlice(EndpointSliceField slice, Findings found) {
    if (slice.addressType().is("FQDN")) {
      found.add("spec.addressType: FQDN endpoints are deprecated");
    }
  }

  public static void ofNewIngress(IngressField ingress, Findings found) {
    if (ingress.metadata().annotations().key(OLD_CLASS).present()
        && !ingress.spec().ingressClassName().present()) {
      found.add("annotation \"" + OLD_CLASS + "\" is deprecated, please use 'spec.ingressClassName' instead");
    }
  }
}
