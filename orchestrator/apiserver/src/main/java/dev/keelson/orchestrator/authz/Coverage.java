package dev.keelson.orchestrator.authz;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/** Finds the permissions of some rules that are missing in others. */
final class Coverage {
  /** A single resource, object or URL of a rule. */
  private record Target(String group, String resource, String name, String url) {}

  private Coverage() {}

  /** Returns the parts of {@code wanted} that {@code held} does not allow, as one rule for each resource or URL. */
  static List<Rule> missing(List<Rule> held, List<Rule> wanted) {
    var missing = new LinkedHashMap<Target, List<String>>();
    for (var rule : wanted) {
      for (var target : parts(rule)) {
        for (var verb : rule.verbs()) {
          if (held.stream().noneMatch(one -> covers(one, target, verb))) {
            var verbs = missing.computeIfAbsent(target, _ -> new ArrayList<>());
            if (!verbs.contains(verb)) {
              verbs.add(verb);
            }
          }
        }
      }
    }
    return missing.entrySet().stream().map(one -> rule(one.getKey(), one.getValue())).toList();
  }

  private static List<Target> parts(Rule rule) {
    var parts = new ArrayList<Target>();
    for (var group : rule.groups()) {
      for (var resource : rule.resources()) {
        if (rule.names().isEmpty()) {
          parts.add(new Target(group, resource, "", ""));
        }
        rule.names().forEach(name -> parts.add(new Target(group, resource, name, "")));
      }
    }
    rule.urls().forEach(url -> parts.add(new Target("", "", "", url)));
    return parts;
  }

  /** A wildcard in the wanted rule is only covered by a wildcard. */
  private static boolean covers(Rule held, Target target, String verb) {
    if (!has(held.verbs(), verb)) {
      return false;
    }
    if (!target.url.isEmpty()) {
      return held.urls().stream().anyMatch(url -> coversUrl(url, target.url));
    }
    return has(held.groups(), target.group)
        && (has(held.resources(), target.resource) || hasSubresource(held.resources(), target.resource))
        && (held.names().isEmpty() || (!target.name.isEmpty() && held.names().contains(target.name)));
  }

  private static boolean has(List<String> held, String wanted) {
    return held.contains("*") || held.contains(wanted);
  }

  /** <code>*&#47;scale</code> covers {@code deployments/scale}. */
  private static boolean hasSubresource(List<String> held, String resource) {
    int slash = resource.indexOf('/');
    return slash >= 0 && held.contains("*" + resource.substring(slash));
  }

  private static boolean coversUrl(String held, String wanted) {
    return held.equals(wanted)
        || (held.endsWith("*") && wanted.startsWith(held.substring(0, held.length() - 1)));
  }

  private static Rule rule(Target target, List<String> verbs) {
    return target.url.isEmpty()
        ? new Rule(verbs, List.of(target.group), List.of(target.resource),
            target.name.isEmpty() ? List.of() : List.of(target.name), List.of())
        : Rule.onUrls(verbs, List.of(target.url));
  }
}
