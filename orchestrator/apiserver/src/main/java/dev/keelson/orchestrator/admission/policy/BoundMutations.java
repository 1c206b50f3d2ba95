package dev.keelson.orchestrator.admission.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** The cluster's mutating policies and their bindings. Watches update them; any thread may read them. */
public final class BoundMutations {
  private final Map<String, MutatingPolicy> policies = new ConcurrentSkipListMap<>();
  private final Map<String, ObjectNode> bindings = new ConcurrentSkipListMap<>();

  record Bound(MutatingPolicy policy, ObjectNode binding) {}

  public void put(ObjectNode policy) {
    policies.put(Metadata.name(policy), MutatingPolicy.of(policy));
  }

  public void remove(ObjectNode policy) {
    policies.remove(Metadata.name(policy));
  }

  public void bind(ObjectNode binding) {
    bindings.put(Metadata.name(binding), binding);
  }

  public void unbind(ObjectNode binding) {
    bindings.remove(Metadata.name(binding));
  }

  boolean isEmpty() {
    return bindings.isEmpty();
  }

  /** Ordered by the names of policies, then of bindings. */
  List<Bound> all() {
    var all = new ArrayList<Bound>();
    for (var binding : bindings.values()) {
      var policy = policies.get(binding.path("spec").path("policyName").asText());
      if (policy != null) {
        all.add(new Bound(policy, binding));
      }
    }
    all.sort(Comparator.comparing(bound -> bound.policy().name()));
    return all;
  }
}
