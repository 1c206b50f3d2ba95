package dev.keelson.orchestrator.rules.network;

import static dev.keelson.orchestrator.release.Release.V1_33;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.Addresses;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceField;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceSpecField;
import dev.keelson.orchestrator.value.IpSyntax;
import dev.keelson.orchestrator.value.Names;
import java.util.List;
import java.util.Set;

/** Validates services. */
final class Services {
  private static final int AFFINITY_SECONDS_MAX = 86_400;
  private static final Set<String> TYPES = Set.of("ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
  private static final Set<String> POLICIES = Set.of("Cluster", "Local");
  private static final List<String> DISTRIBUTIONS = List.of("PreferClose", "PreferSameZone", "PreferSameNode");

  private Services() {}

  static void check(ServiceField service) {
    var spec = service.spec();
    var type = spec.type();
    if (spec.ports().blank() && !headless(spec) && !type.is("ExternalName")) {
      spec.ports().required("");
    }
    type(spec);
    ServicePorts.check(spec.ports());
    Values.labels(spec.selector());
    affinity(spec);
    ClusterIps.check(spec);
    for (var address : spec.externalIPs()) {
      Addresses.ip(address);
      Addresses.notSpecial(address);
    }
    Values.oneOf(type, TYPES);
    if (type.is("ClusterIP")) {
      spec.ports().stream().map(port -> port.nodePort()).filter(port -> port.number() != 0)
          .forEach(port -> port.forbidden("may not be used when `type` is 'ClusterIP'"));
    }
    ServicePorts.duplicates(spec.ports());
    balancer(spec);
    traffic(spec);
  }

  static boolean headless(ServiceSpecField spec) {
    return spec.clusterIP().is("None") || spec.clusterIPs().at(0).is("None");
  }

  private static void type(ServiceSpecField spec) {
    var type = spec.type().text();
    if (headless(spec) && (type.equals("LoadBalancer") || type.equals("NodePort"))) {
      spec.clusterIPs().at(0).invalid("None", "may not be set to 'None' for " + type + " services");
    }
    if (!type.equals("ExternalName")) {
      return;
    }
    for (var field : List.of(spec.clusterIPs(), spec.ipFamilies(), spec.ipFamilyPolicy())) {
      if (!field.blank() || (!spec.legacyRules() && field.node().isTextual())) {
        field.forbidden("may not be set for ExternalName services");
      }
    }
    var name = spec.externalName();
    var plain = name.text().endsWith(".") ? name.text().substring(0, name.text().length() - 1) : name.text();
    if (plain.isEmpty()) {
      name.required("");
    } else {
      Names.subdomainErrors(plain).forEach(problem -> name.invalid(plain, problem));
    }
  }

  private static void affinity(ServiceSpecField spec) {
    Values.oneOf(spec.sessionAffinity(), Set.of("ClientIP", "None"));
    var config = spec.sessionAffinityConfig();
    if (spec.sessionAffinity().is("None") && config.present()) {
      config.forbidden("must not be set when session affinity is None");
    }
    if (!spec.sessionAffinity().is("ClientIP")) {
      return;
    }
    var missing = List.of(config, config.clientIP(), config.clientIP().timeoutSeconds()).stream()
        .filter(part -> !part.present()).findFirst();
    var seconds = config.clientIP().timeoutSeconds();
    if (missing.isPresent()) {
      missing.get().required("when session affinity type is ClientIP");
    } else if (seconds.number() <= 0 || seconds.number() > AFFINITY_SECONDS_MAX) {
      seconds.invalid("must be greater than 0 and less than " + AFFINITY_SECONDS_MAX);
    }
  }

  private static void balancer(ServiceSpecField spec) {
    var isBalancer = spec.type().is("LoadBalancer");
    var ranges = spec.loadBalancerSourceRanges();
    if (!ranges.blank()) {
      var shown = ranges.shownAs(spec.pseudoField("LoadBalancerSourceRanges"));
      if (!isBalancer) {
        shown.forbidden("may only be used when `type` is 'LoadBalancer'");
      }
      shown.forEach(range -> Addresses.network(range.with(JsonNodeFactory.instance.textNode(range.text().strip()))));
    }
    if (spec.allocateLoadBalancerNodePorts().present() && !isBalancer) {
      spec.allocateLoadBalancerNodePorts().forbidden("may only be used when `type` is 'LoadBalancer'");
    }
    var balancerClass = spec.loadBalancerClass();
    if (balancerClass.present() && !isBalancer) {
      balancerClass.forbidden("may only be used when `type` is 'LoadBalancer'");
    } else if (balancerClass.present()) {
      Values.qualifiedName(balancerClass);
    }
  }

  private static void traffic(ServiceSpecField spec) {
    var externalPolicy = spec.externalTrafficPolicy();
    if (!isExternallyAccessible(spec)) {
      if (!externalPolicy.blank()) {
        externalPolicy.invalid("may only be set for externally-accessible services");
      }
    } else {
      Values.oneOf(externalPolicy, POLICIES);
    }
    var healthPort = spec.healthCheckNodePort();
    if (healthPort.number() != 0 && !needsHealthCheck(spec)) {
      healthPort.invalid("may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'");
    } else if (healthPort.number() != 0) {
      Values.portNumber(healthPort);
    }
    var internalPolicy = spec.internalTrafficPolicy();
    if (internalPolicy.blank() && !spec.type().is("ExternalName")) {
      internalPolicy.required("");
    } else {
      Values.supportedIfPresent(internalPolicy, POLICIES);
    }
    Values.supportedIfPresent(spec.trafficDistribution(),
        spec.release().atLeast(V1_33) ? DISTRIBUTIONS : Set.copyOf(DISTRIBUTIONS));
  }

  static boolean isExternallyAccessible(ServiceSpecField spec) {
    var type = spec.type().text();
    return type.equals("LoadBalancer") || type.equals("NodePort")
        || (type.equals("ClusterIP") && !spec.externalIPs().blank());
  }

  private static boolean needsHealthCheck(ServiceSpecField spec) {
    return spec.type().is("LoadBalancer") && spec.externalTrafficPolicy().is("Local");
  }

  static void validateUpdate(ServiceField service, ServiceField old) {
    var spec = service.spec();
    var before = old.spec();
    if (!spec.type().is("ExternalName") && !before.type().is("ExternalName")) {
      ClusterIps.validateUpdate(spec, before);
    }
    if (spec.type().is("LoadBalancer") && before.type().is("LoadBalancer")) {
      Values.unchanged(spec.loadBalancerClass(), before.loadBalancerClass(), "may not change once set");
    }
    if (needsHealthCheck(spec) && needsHealthCheck(before)
        && spec.healthCheckNodePort().number() != before.healthCheckNodePort().number()) {
      spec.healthCheckNodePort().forbidden("field is immutable");
    }
    check(service);
  }

  static void validateStatusUpdate(ServiceField service, ServiceField old) {
    var ingress = service.status().loadBalancer().ingress();
    if (!ingress.blank() && !service.spec().type().is("LoadBalancer")) {
      ingress.forbidden("may only be used when `spec.type` is 'LoadBalancer'");
      return;
    }
    for (var item : ingress) {
      balancerEntry(item.ip(), item.hostname());
      if (item.legacyRules()) {
        continue;
      }
      var mode = item.ipMode();
      if (mode.present() && item.ip().blank()) {
        mode.forbidden("may not be specified when `ip` is not set");
      } else if (!mode.present() && !item.ip().blank()) {
        mode.required("must be specified when `ip` is set");
      } else {
        Values.supportedIfPresent(mode, Set.of("Proxy", "VIP"));
      }
    }
  }

  /** Checks a load balancer entry in the status of a Service or an Ingress. */
  static void balancerEntry(FieldValue ip, FieldValue host) {
    if (!ip.blank()) {
      Addresses.ip(ip);
    }
    if (!host.blank()) {
      Values.subdomain(host);
      if (IpSyntax.parse(host.text()).isPresent()) {
        host.invalid("must be a DNS name, not an IP address");
      }
    }
  }
}
