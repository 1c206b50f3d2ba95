package dev.keelson.orchestrator.admission.policy;

import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicy;
import dev.keelson.orchestrator.types.admissionregistration.v1.MutatingAdmissionPolicyBinding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The cluster's mutating policies and their bindings. Watches update them; any thread may read them. */
public final class BoundMutations {
  private final Map<String, MutatingPolicy> policies = new ConcurrentSkipListMap<>();
  private final Map<String, MutatingAdmissionPolicyBinding> bindings = new ConcurrentSkipListMap<>();

  record Bound(MutatingPolicy policy, MutatingAdmissionPolicyBinding binding) {}

  public void put(MutatingAdmissionPolicy policy) {
    policies.put(policy.name(), MutatingPolicy.of(policy));
  }

  public void remove(MutatingAdmissionPolicy policy) {
    policies.remove(policy.name());
  }

  public void bind(MutatingAdmissionPolicyBinding binding) {
    bindings.put(binding.name(), binding);
  }

  public void unbind(MutatingAdmissionPolicyBinding binding) {
    bindings.remove(binding.name());
  }

  boolean isEmpty() {
    return bindings.isEmpty();
  }

  /** Returns all bound policies, sorted by policy name, then by binding name. */
  List<Bound> all() {
    var all = new ArrayList<Bound>();
    for (var binding : bindings.values()) {
      var policy = policies.get(binding.spec().policyName());
      if (policy != null) {
        all.add(new Bound(policy, binding));
      }
    }
    all.sort(Comparator.comparing(bound -> bound.policy().name()));
    return all;
  }
}
