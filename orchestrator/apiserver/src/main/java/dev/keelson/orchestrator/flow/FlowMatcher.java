package dev.keelson.orchestrator.flow;

import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.types.flowcontrol.v1.FlowSchema;
import dev.keelson.orchestrator.types.flowcontrol.v1.NonResourcePolicyRule;
import dev.keelson.orchestrator.types.flowcontrol.v1.PolicyRulesWithSubjects;
import dev.keelson.orchestrator.types.flowcontrol.v1.ResourcePolicyRule;
import dev.keelson.orchestrator.types.flowcontrol.v1.Subject;
import dev.keelson.orchestrator.user.User;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A parsed FlowSchema. */
record FlowMatcher(String name, String uid, int precedence, String level, String distinguisher, List<Rule> rules) {
  private static final String ALL = "*";
  private static final String ACCOUNT = "system:serviceaccount:";

  static FlowMatcher of(FlowSchema schema) {
    var spec = schema.spec();
    return new FlowMatcher(schema.name(), schema.uid(), spec.matchingPrecedence(),
        spec.priorityLevelConfiguration().name(),
        spec.distinguisherMethod().type(),
        spec.rules().stream().map(Rule::of).toList());
  }

  boolean matches(User user, RequestInfo request) {
    for (var rule : rules) {
      if (rule.matches(user, request)) {
        return true;
      }
    }
    return false;
  }

  Flow flow(User user, RequestInfo request, String levelUid) {
    return new Flow(name, level, switch (distinguisher) {
      case "ByUser" -> user.name();
      case "ByNamespace" -> request.target().map(RequestInfo.Target::namespace).orElse("");
      default -> "";
    }, uid, levelUid);
  }

  /** Matches subjects and their requests. In {@code users}, all service accounts of a namespace end with a colon. */
  record Rule(Set<String> users, Set<String> groups, List<Resources> resources, List<Paths> paths) {
    static Rule of(PolicyRulesWithSubjects rule) {
      var subjects = rule.subjects();
      return new Rule(
          subjects.stream().map(Rule::user).filter(name -> !name.isEmpty()).collect(Collectors.toSet()),
          subjects.stream().map(subject -> subject.group().name())
              .filter(name -> !name.isEmpty()).collect(Collectors.toSet()),
          rule.resourceRules().stream().map(Resources::of).toList(),
          rule.nonResourceRules().stream().map(Paths::of).toList());
    }

    private static String user(Subject subject) {
      var account = subject.serviceAccount();
      if (!account.isPresent()) {
        return subject.user().name();
      }
      var name = account.name();
      return ACCOUNT + account.namespace() + ":" + (name.equals(ALL) ? "" : name);
    }

    boolean matches(User user, RequestInfo request) {
      return hasSubject(user) && request.target()
          .map(target -> resources.stream().anyMatch(rule -> rule.matches(request.verb(), target)))
          .orElseGet(() -> paths.stream().anyMatch(rule -> rule.matches(request)));
    }

    private boolean hasSubject(User user) {
      return users.contains(ALL) || users.contains(user.name()) || groups.contains(ALL)
          || (!groups.isEmpty() && !Collections.disjoint(groups, user.groups()))
          || (user.name().startsWith(ACCOUNT)
              && users.contains(user.name().substring(0, user.name().lastIndexOf(':') + 1)));
    }
  }

  record Resources(
      Set<String> verbs, Set<String> groups, Set<String> resources, boolean cluster, Set<String> namespaces) {
    static Resources of(ResourcePolicyRule rule) {
      return new Resources(Set.copyOf(rule.verbs()), Set.copyOf(rule.apiGroups()), Set.copyOf(rule.resources()),
          rule.clusterScope(), Set.copyOf(rule.namespaces()));
    }

    boolean matches(String verb, RequestInfo.Target target) {
      return has(verbs, verb) && has(groups, target.version().group()) && has(resources, target.resourceAndSub())
          && (target.namespace().isEmpty() ? cluster : has(namespaces, target.namespace()));
    }
  }

  /** Matches non-resource requests. */
  record Paths(Set<String> verbs, Set<String> paths) {
    static Paths of(NonResourcePolicyRule rule) {
      return new Paths(Set.copyOf(rule.verbs()), Set.copyOf(rule.nonResourceURLs()));
    }

    boolean matches(RequestInfo request) {
      return has(verbs, request.verb()) && (has(paths, request.path()) || paths.stream().anyMatch(path ->
          path.endsWith("/*") && request.path().startsWith(path.substring(0, path.length() - 1))));
    }
  }

  private static boolean has(Set<String> set, String value) {
    return set.contains(ALL) || set.contains(value);
  }
}
