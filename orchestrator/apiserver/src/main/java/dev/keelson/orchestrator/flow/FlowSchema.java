package dev.keelson.orchestrator.flow;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.request.RequestInfo;
import dev.keelson.orchestrator.user.User;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A parsed FlowSchema. */
record FlowSchema(String name, String uid, int precedence, String level, String distinguisher, List<Rule> rules) {
  private static final String ALL = "*";
  private static final String ACCOUNT = "system:serviceaccount:";

  static FlowSchema of(ObjectNode schema) {
    var spec = schema.path("spec");
    return new FlowSchema(Metadata.name(schema), Metadata.uid(schema), spec.path("matchingPrecedence").asInt(),
        spec.path("priorityLevelConfiguration").path("name").asText(),
        spec.path("distinguisherMethod").path("type").asText(),
        spec.path("rules").valueStream().map(Rule::of).toList());
  }

  boolean takes(User user, RequestInfo request) {
    for (var rule : rules) {
      if (rule.takes(user, request)) {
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

  /** Some users, and what of theirs is meant. A service account of any name ends with a colon. */
  record Rule(Set<String> users, Set<String> groups, List<Resources> resources, List<Paths> paths) {
    static Rule of(JsonNode rule) {
      var subjects = rule.path("subjects");
      return new Rule(
          subjects.valueStream().map(Rule::user).filter(name -> !name.isEmpty()).collect(Collectors.toSet()),
          subjects.valueStream().map(subject -> subject.path("group").path("name").asText())
              .filter(name -> !name.isEmpty()).collect(Collectors.toSet()),
          rule.path("resourceRules").valueStream().map(Resources::of).toList(),
          rule.path("nonResourceRules").valueStream().map(Paths::of).toList());
    }

    private static String user(JsonNode subject) {
      var account = subject.path("serviceAccount");
      if (!account.isObject()) {
        return subject.path("user").path("name").asText();
      }
      var name = account.path("name").asText();
      return ACCOUNT + account.path("namespace").asText() + ":" + (name.equals(ALL) ? "" : name);
    }

    boolean takes(User user, RequestInfo request) {
      return isOf(user) && request.target()
          .map(target -> resources.stream().anyMatch(rule -> rule.takes(request.verb(), target)))
          .orElseGet(() -> paths.stream().anyMatch(rule -> rule.takes(request)));
    }

    private boolean isOf(User user) {
      return users.contains(ALL) || users.contains(user.name()) || groups.contains(ALL)
          || (!groups.isEmpty() && !Collections.disjoint(groups, user.groups()))
          || (user.name().startsWith(ACCOUNT)
              && users.contains(user.name().substring(0, user.name().lastIndexOf(':') + 1)));
    }
  }

  /** Requests for resources. */
  record Resources(
      Set<String> verbs, Set<String> groups, Set<String> resources, boolean cluster, Set<String> namespaces) {
    static Resources of(JsonNode rule) {
      return new Resources(texts(rule.path("verbs")), texts(rule.path("apiGroups")), texts(rule.path("resources")),
          rule.path("clusterScope").asBoolean(), texts(rule.path("namespaces")));
    }

    boolean takes(String verb, RequestInfo.Target target) {
      return has(verbs, verb) && has(groups, target.version().group()) && has(resources, target.resourceAndSub())
          && (target.namespace().isEmpty() ? cluster : has(namespaces, target.namespace()));
    }
  }

  /** Requests for anything else. */
  record Paths(Set<String> verbs, Set<String> paths) {
    static Paths of(JsonNode rule) {
      return new Paths(texts(rule.path("verbs")), texts(rule.path("nonResourceURLs")));
    }

    boolean takes(RequestInfo request) {
      return has(verbs, request.verb()) && (has(paths, request.path()) || paths.stream().anyMatch(path ->
          path.endsWith("/*") && request.path().startsWith(path.substring(0, path.length() - 1))));
    }
  }

  private static Set<String> texts(JsonNode list) {
    return list.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
  }

  private static boolean has(Set<String> set, String value) {
    return set.contains(ALL) || set.contains(value);
  }
}
