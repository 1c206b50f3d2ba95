package dev.keelson.orchestrator.authz;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.RoleBinding;
import dev.keelson.orchestrator.types.rbac.v1.Subject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Indexes roles by name, and bindings by subject. A watch updates it, one object at a time for each kind; any thread
 * may read meanwhile, and sees a changed binding either in its old or its new state.
 *
 * <p>{@code grants} maps a namespace (empty for the whole cluster) to subjects and what is granted to them. A decision
 * looks up the user and each group twice, however many bindings there are.
 */
public final class RbacIndex {
  private final Map<RoleRef, List<Rule>> roles = new ConcurrentHashMap<>();
  private final Map<String, Map<Grantee, List<Grant>>> grants = new ConcurrentHashMap<>();
  private final Map<RbacKind, Map<String, RoleBinding>> bindings = new ConcurrentHashMap<>();

  /** Adds or replaces a role or binding. A binding is kept without a copy, so the caller must not change it. */
  public void put(RbacKind kind, ApiObject object) {
    if (kind.isBinding()) {
      var binding = RoleBinding.of(object.json());
      bind(key(object), object.namespace(),
          Optional.ofNullable(bindingsOf(kind).put(key(object), binding)), Optional.of(binding));
    } else {
      roles.put(role(kind, object), Rule.allOf(ClusterRole.of(object.json())));
    }
  }

  /** Removes a role or binding, identified by its namespace and name. */
  public void remove(RbacKind kind, ApiObject object) {
    if (kind.isBinding()) {
      bind(key(object), object.namespace(), Optional.ofNullable(bindingsOf(kind).remove(key(object))),
          Optional.empty());
    } else {
      roles.remove(role(kind, object));
    }
  }

  /** Returns a role's rules; empty if the role does not exist. */
  Optional<List<Rule>> rules(RoleRef role) {
    return Optional.ofNullable(roles.get(role));
  }

  /** Returns the roles granted to a subject in a namespace, or cluster-wide if the namespace is empty. */
  List<Grant> grants(String namespace, Grantee subject) {
    return grants.getOrDefault(namespace, Map.of()).getOrDefault(subject, List.of());
  }

  private Map<String, RoleBinding> bindingsOf(RbacKind kind) {
    return bindings.computeIfAbsent(kind, _ -> new ConcurrentHashMap<>());
  }

  private void bind(String key, String namespace, Optional<RoleBinding> before, Optional<RoleBinding> after) {
    Set<Grantee> affected = new HashSet<>();
    var now = new HashMap<Grantee, Grant>();
    before.ifPresent(object ->
        object.subjects().forEach(subject -> Grantee.of(subject, namespace).ifPresent(affected::add)));
    after.ifPresent(object -> object.subjects().forEach(subject -> Grantee.of(subject, namespace)
        .ifPresent(one -> now.putIfAbsent(one, new Grant(key, RoleRef.of(object), reason(object, subject))))));
    affected.addAll(now.keySet());
    var here = grants.computeIfAbsent(namespace, _ -> new ConcurrentHashMap<>());
    for (var subject : affected) {
      var grant = Optional.ofNullable(now.get(subject));
      here.compute(subject, (_, given) -> replaceGrant(key, given == null ? List.of() : given, grant));
    }
  }

  /** Replaces one binding's grant. Returns null if none remain, which removes the subject from the map. */
  private static @Nullable List<Grant> replaceGrant(
      String key, List<Grant> given, Optional<Grant> grant) {
    var others = new ArrayList<>(given);
    others.removeIf(one -> one.binding().equals(key));
    grant.ifPresent(others::add);
    return others.isEmpty() ? null : List.copyOf(others);
  }

  private static String reason(RoleBinding binding, Subject subject) {
    var role = RoleRef.of(binding);
    var namespace = binding.namespace();
    var name = binding.name();
    return "RBAC: allowed by "
        + (namespace.isEmpty() ? RbacKind.CLUSTER_ROLE_BINDING.kind() + " " + GoQuote.quote(name)
            : RbacKind.ROLE_BINDING.kind() + " " + GoQuote.quote(name + "/" + namespace))
        + " of " + role.kind().kind() + " " + GoQuote.quote(role.name()) + " to " + Grantee.text(subject, namespace);
  }

  private static RoleRef role(RbacKind kind, ApiObject object) {
    return new RoleRef(kind, object.namespace(), object.name());
  }

  private static String key(ApiObject object) {
    return object.namespace() + "/" + object.name();
  }
}
