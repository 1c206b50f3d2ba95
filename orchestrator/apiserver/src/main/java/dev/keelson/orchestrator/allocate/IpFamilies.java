package dev.keelson.orchestrator.allocate;

import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.core.v1.IPFamily;
import dev.keelson.orchestrator.types.core.v1.IPFamilyPolicy;
import dev.keelson.orchestrator.types.core.v1.ServiceSpec;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sets the defaults of ipFamilies and ipFamilyPolicy, in the same order of steps as kube-apiserver.
 *
 * @param configured the families for which the cluster has addresses; the first is the default
 */
record IpFamilies(List<IPFamily> configured) {
  private static final String POLICY = "spec.ipFamilyPolicy";

  IpFamilies {
    configured = List.copyOf(configured);
  }

  /** Fills in the missing fields, and returns errors for what the cluster cannot provide. */
  List<FieldError> applyDefaults(ServiceSpec spec, Optional<ServiceSpec> old) {
    if (!Services.wantsAddress(spec) || old.filter(before -> staysPreferred(spec, before)).isPresent()) {
      return List.of();
    }
    if (spec.ipFamilyPolicy() == IPFamilyPolicy.UNSET) {
      spec.setIpFamilyPolicy(policy(spec, old));
    }
    boolean single = spec.ipFamilyPolicy() == IPFamilyPolicy.SINGLE_STACK;
    var errors = new ArrayList<>(old.map(before -> downgrade(spec, before, single)).orElse(List.of()));
    errors.addAll(contradictions(spec, single));
    infer(spec, errors);
    if (!errors.isEmpty()) {
      return errors;
    }
    if (isHeadlessWithoutSelector(spec)) {
      // Its endpoints are managed manually, and may have a family without a service range.
      add(spec, !single);
      return List.of();
    }
    return defaultFamilies(spec, single);
  }

  /** A PreferDualStack service stays unchanged when the cluster gains or loses a second family. */
  private static boolean staysPreferred(ServiceSpec spec, ServiceSpec old) {
    return spec.ipFamilyPolicy() == IPFamilyPolicy.PREFER_DUAL_STACK
        && old.ipFamilyPolicy() == IPFamilyPolicy.PREFER_DUAL_STACK
        && spec.clusterIPs().equals(old.clusterIPs()) && spec.ipFamilies().equals(old.ipFamilies());
  }

  private static boolean isHeadlessWithoutSelector(ServiceSpec spec) {
    return Services.isHeadless(spec) && spec.selector().isEmpty();
  }

  private static IPFamilyPolicy policy(ServiceSpec spec, Optional<ServiceSpec> old) {
    return old.map(ServiceSpec::ipFamilyPolicy).filter(policy -> policy != IPFamilyPolicy.UNSET)
        .orElse(isHeadlessWithoutSelector(spec) ? IPFamilyPolicy.REQUIRE_DUAL_STACK : IPFamilyPolicy.SINGLE_STACK);
  }

  /** Drops the second family on a change to SingleStack, and rejects dropping it with any other policy. */
  private static List<FieldError> downgrade(ServiceSpec spec, ServiceSpec old, boolean single) {
    var errors = new ArrayList<FieldError>();
    if (single && spec.clusterIPs().size() > 1 && spec.clusterIPs().equals(old.clusterIPs())) {
      spec.setClusterIPs(List.of(spec.clusterIPs().getFirst()));
    }
    if (single && spec.ipFamilies().size() > 1 && spec.ipFamilies().equals(old.ipFamilies())) {
      spec.setIpFamilies(List.of(spec.ipFamilies().getFirst()));
    }
    if (!single && !spec.clusterIPs().isEmpty() && spec.clusterIPs().size() < old.clusterIPs().size()) {
      errors.add(FieldError.invalid(POLICY, spec.ipFamilyPolicyText(),
          "must be 'SingleStack' to release the secondary cluster IP"));
    }
    if (!single && !spec.ipFamilies().isEmpty() && spec.ipFamilies().size() < old.ipFamilies().size()) {
      errors.add(FieldError.invalid(POLICY, spec.ipFamilyPolicyText(),
          "must be 'SingleStack' to release the secondary IP family"));
    }
    return errors;
  }

  private static List<FieldError> contradictions(ServiceSpec spec, boolean single) {
    var errors = new ArrayList<FieldError>();
    if (single && spec.clusterIPs().size() > 1) {
      errors.add(FieldError.invalid(POLICY, spec.ipFamilyPolicyText(), "must be 'RequireDualStack' or 'PreferDualStack'"
          + " when multiple cluster IPs are specified"));
    }
    if (single && spec.ipFamilies().size() > 1) {
      errors.add(FieldError.invalid(POLICY, spec.ipFamilyPolicyText(), "must be 'RequireDualStack' or 'PreferDualStack'"
          + " when multiple IP families are specified"));
    }
    return errors;
  }

  /** Derives missing ipFamilies from clusterIPs. */
  private void infer(ServiceSpec spec, List<FieldError> errors) {
    var addresses = spec.clusterIPs();
    var families = new ArrayList<>(spec.ipFamilies());
    for (int i = families.size(); i < addresses.size() && !addresses.get(i).equals(Services.NONE); i++) {
      var family = IpSyntax.isV6(addresses.get(i)) ? IPFamily.IPV6 : IPFamily.IPV4;
      if (configured.contains(family)) {
        families.add(family);
        spec.setIpFamilies(families);
      } else {
        errors.add(FieldError.invalid("spec.clusterIPs[" + i + "]", addresses.json(),
            family + " is not configured on this cluster"));
      }
    }
  }

  private void add(ServiceSpec spec, boolean second) {
    var families = new ArrayList<>(spec.ipFamilies());
    if (families.isEmpty()) {
      families.add(configured.getFirst());
    }
    if (families.size() == 1 && second) {
      families.add(families.getFirst() == IPFamily.IPV4 ? IPFamily.IPV6 : IPFamily.IPV4);
    }
    spec.setIpFamilies(families);
  }

  private List<FieldError> defaultFamilies(ServiceSpec spec, boolean single) {
    var errors = new ArrayList<FieldError>();
    if (spec.ipFamilyPolicy() == IPFamilyPolicy.REQUIRE_DUAL_STACK && configured.size() < 2) {
      errors.add(FieldError.invalid(POLICY, spec.ipFamilyPolicyText(),
          "this cluster is not configured for dual-stack services"));
    }
    var families = spec.ipFamilies();
    for (int i = 0; i < families.size(); i++) {
      if (!configured.contains(families.get(i))) {
        errors.add(FieldError.invalid("spec.ipFamilies[" + i + "]", families.texts().get(i),
            "not configured on this cluster"));
      }
    }
    if (errors.isEmpty()) {
      add(spec, !single && configured.size() > 1);
    }
    return errors;
  }
}
