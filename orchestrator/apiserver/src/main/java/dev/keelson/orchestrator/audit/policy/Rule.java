package dev.keelson.orchestrator.audit.policy;

import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.authz.Attributes;
import java.util.List;

/** A rule of the policy. An empty list matches every request. */
record Rule(
    Recording recording, List<String> users, List<String> userGroups, List<String> verbs,
    List<GroupResources> resources, List<String> namespaces, List<String> nonResourceUrls) {

  record GroupResources(String group, List<String> resources, List<String> names) {
    boolean matches(Attributes request) {
      return group.equals(request.group()) && allows(names, request.name())
          && (resources.isEmpty() || resources.stream().anyMatch(pattern -> matches(pattern, request)));
    }

    /** As in Kubernetes, {@code pods/*} also matches the pod itself. */
    private static boolean matches(String pattern, Attributes request) {
      return pattern.equals("*") || pattern.equals(request.resourceAndSub())
          || pattern.equals(request.resource() + "/*")
          || (!request.subresource().isEmpty() && pattern.equals("*/" + request.subresource()));
    }
  }

  boolean matches(Attributes request) {
    return matchesUserAndVerb(request)
        && (request.isResource() ? matchesResource(request) : matchesPath(request.path()));
  }

  /** Whether the rule records some objects, or exempts all of them. An empty namespace stands for every namespace. */
  boolean decidesForAnyResource(Attributes request) {
    if (!matchesUserAndVerb(request) || !nonResourceUrls.isEmpty()) {
      return false;
    }
    if (recording.level() == AuditLevel.NONE) {
      return resources.isEmpty()
          && (request.namespace().isEmpty() ? namespaces.isEmpty() : allows(namespaces, request.namespace()));
    }
    return request.namespace().isEmpty() || allows(namespaces, request.namespace());
  }

  private boolean matchesUserAndVerb(Attributes request) {
    return allows(users, request.user().name()) && allows(verbs, request.verb())
        && (userGroups.isEmpty() || userGroups.stream().anyMatch(request.user()::isIn));
  }

  private boolean matchesResource(Attributes request) {
    return nonResourceUrls.isEmpty() && allows(namespaces, request.namespace())
        && (resources.isEmpty() || resources.stream().anyMatch(each -> each.matches(request)));
  }

  private boolean matchesPath(String path) {
    return resources.isEmpty() && namespaces.isEmpty() && (nonResourceUrls.isEmpty() || nonResourceUrls.stream()
        .anyMatch(url -> url.endsWith("*") ? path.startsWith(url.substring(0, url.length() - 1)) : path.equals(url)));
  }

  private static boolean allows(List<String> values, String value) {
    return values.isEmpty() || values.contains(value);
  }
}
