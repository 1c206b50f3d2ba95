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

  public static void checkService(ServiceField service, WarningSink warnings) {
    var spec = service.spec();
    if (service.metadata().annotations().key(OLD_HINTS).present()) {
      warnings.add("annotation " + OLD_HINTS
          + " is deprecated, please use service.kubernetes.io/topology-mode instead");
    }
    if (service.release().atLeast(Release.V1_34) && spec.type().is("ClusterIP")
        && spec.clusterIP().is("None")) {
      checkHeadless(spec, warnings);
    }
    boolean hasExternalIps = !spec.externalIPs().blank();
    if (hasExternalIps && service.release().atLeast(Release.V1_36)) {
      warnings.add("spec.externalIPs is deprecated and may no longer be implemented in some clusters");
    }
    AddressWarnings.check("Service", service, warnings);
    boolean isExternalName = spec.type().is("ExternalName");
    if (isExternalName && hasExternalIps) {
      warnings.add("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
    }
    if (!isExternalName && !spec.externalName().blank()) {
      warnings.add("spec.externalName is ignored when spec.type is not \"ExternalName\"");
    }
    if (spec.trafficDistribution().is("PreferClose") && service.release().atLeast(Release.V1_35)) {
      warnings.add(spec.trafficDistribution(), "\"PreferClose\" is deprecated; use \"PreferSameZone\"");
    }
  }

  private static void checkHeadless(ServiceSpecField spec, WarningSink warnings) {
    Stream.of(spec.loadBalancerIP(), spec.externalIPs()).filter(field -> !field.blank())
        .forEach(field -> warnings.add(field.path() + " is ignored for headless services"));
    if (spec.sessionAffinity().is("ClientIP")) {
      warnings.add("spec.SessionAffinity is ignored for headless services");
    }
  }

  public static void checkNewSlice(EndpointSliceField slice, WarningSink warnings) {
    if (slice.addressType().is("FQDN")) {
      warnings.add("spec.addressType: FQDN endpoints are deprecated");
    }
  }

  public static void checkNewIngress(IngressField ingress, WarningSink warnings) {
    if (ingress.metadata().annotations().key(OLD_CLASS).present()
        && !ingress.spec().ingressClassName().present()) {
      warnings.add("annotation \"" + OLD_CLASS + "\" is deprecated, please use 'spec.ingressClassName' instead");
    }
  }
}
