package dev.keelson.orchestrator.authz;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.types.rbac.v1.ClusterRole;
import dev.keelson.orchestrator.types.rbac.v1.PolicyRule;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One rule of a role (rbac/v1 PolicyRule): allows any of its verbs on any of its resources. An asterisk matches
 * everything.
 *
 * @param resources {@code pods}, {@code pods/log}, <code>*</code>, <code>*&#47;scale</code>
 * @param names empty for all
 * @param urls non-resource paths, which may end with an asterisk
 */
public record Rule(
    List<String> verbs, List<String> groups, List<String> resources, List<String> names, List<String> urls) {
  private static final String ALL = "*";

  public Rule {
    verbs = List.copyOf(verbs);
    groups = List.copyOf(groups);
    resources = List.copyOf(resources);
    names = List.copyOf(names);
    urls = List.copyOf(urls);
  }

  static Rule onUrls(List<String> verbs, List<String> urls) {
    return new Rule(verbs, List.of(), List.of(), List.of(), urls);
  }

  public static Rule of(PolicyRule rule) {
    return new Rule(rule.verbs(), rule.apiGroups(), rule.resources(), rule.resourceNames(), rule.nonResourceURLs());
  }

  public static List<Rule> allOf(ClusterRole role) {
    return role.rules().stream().map(Rule::of).toList();
  }

  /** Converts to the API type, with the fields in Go's order. */
  PolicyRule toPolicyRule() {
    return PolicyRule.empty().setVerbs(verbs).setApiGroups(groups).setResources(resources).setResourceNames(names)
        .setNonResourceURLs(urls).omitEmpty();
  }

  public boolean allows(Attributes attributes) {
    return has(verbs, attributes.verb())
        && (attributes.isResource() ? allowsResource(attributes) : allowsUrl(attributes.path()));
  }

  private boolean allowsResource(Attributes attributes) {
    return has(groups, attributes.group())
        && hasResource(attributes.resource(), attributes.subresource())
        && (names.isEmpty() || names.contains(attributes.name()));
  }

  /** Avoids concatenating resource and subresource, because this runs dozens of times for each request. */
  private boolean hasResource(String resource, String subresource) {
    for (var allowed : resources) {
      if (allowed.equals(ALL) || isResource(allowed, resource, subresource)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isResource(String allowed, String resource, String subresource) {
    if (subresource.isEmpty()) {
      return allowed.equals(resource);
    }
    int slash = allowed.length() - subresource.length() - 1;
    return slash > 0 && allowed.charAt(slash) == '/' && allowed.endsWith(subresource)
        && ((slash == 1 && allowed.charAt(0) == '*') || (slash == resource.length() && allowed.startsWith(resource)));
  }

  private boolean allowsUrl(String path) {
    for (var url : urls) {
      if (url.equals(ALL) || url.equals(path)
          || (url.endsWith(ALL) && path.startsWith(url.substring(0, url.length() - 1)))) {
        return true;
      }
    }
    return false;
  }

  private static boolean has(List<String> allowed, String wanted) {
    return allowed.contains(ALL) || allowed.contains(wanted);
  }

  /** Formats the rule as Kubernetes does in error messages. */
  String text() {
    return Stream.of(part("APIGroups", groups), part("Resources", resources), part("NonResourceURLs", urls),
            part("ResourceNames", names), part("Verbs", verbs))
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String part(String name, List<String> texts) {
    return texts.isEmpty() ? "" : name + ":" + GoQuote.list(texts);
  }
}
