package dev.keelson.orchestrator.authz;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.user.Names;
import dev.keelson.orchestrator.user.User;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One line of a policy file. An asterisk matches everything; an empty field matches only an empty value.
 *
 * @param user empty if the line only names a group
 */
record PolicyLine(
    String user, String group, boolean readOnly, String namespace, String resource, String apiGroup, String path) {
  private static final String ALL = "*";
  private static final String V1BETA1 = "abac.authorization.kubernetes.io/v1beta1";
  private static final Set<String> SPEC_FIELDS =
      Set.of("user", "group", "readonly", "namespace", "resource", "apiGroup", "nonResourcePath");
  private static final Set<String> V0_FIELDS =
      Set.of("apiVersion", "kind", "user", "group", "readonly", "namespace", "resource");
  private static final Set<String> READ_VERBS = Set.of("get", "list", "watch");

  /** Parses a line, or throws IllegalArgumentException. Unknown fields are ignored, with a warning. */
  static PolicyLine of(JsonNode line, Consumer<String> warnings) {
    if (!line.isObject()) {
      throw new IllegalArgumentException("not a policy; " + AbacAuthorizer.FORMAT_HINT);
    }
    return switch (line.path("apiVersion").asText("")) {
      case V1BETA1 -> {
        warnOfUnknown(line, Set.of("apiVersion", "kind", "spec"), warnings);
        warnOfUnknown(line.path("spec"), SPEC_FIELDS, warnings);
        yield ofV1beta1(line.path("spec"));
      }
      case "", "v0" -> {
        var unknown = unknownFields(line, V0_FIELDS);
        // In this form, a line without user and group applies to all users. A misspelt field must not have that effect.
        if (!unknown.isEmpty() && text(line, "user").isEmpty() && text(line, "group").isEmpty()) {
          throw new IllegalArgumentException("unknown field " + GoQuote.quote(unknown.getFirst()) + " in a policy"
              + " without user and group, which would apply to all users; a policy with \"spec\" needs"
              + " \"apiVersion\": \"" + V1BETA1 + "\"");
        }
        warnOfUnknown(line, V0_FIELDS, warnings);
        yield ofV0(line);
      }
      default -> throw new IllegalArgumentException("no kind \"Policy\" is registered for version "
          + line.path("apiVersion"));
    };
  }

  private static List<String> unknownFields(JsonNode object, Set<String> known) {
    return object.propertyStream().map(Map.Entry::getKey).filter(name -> !known.contains(name)).toList();
  }

  private static void warnOfUnknown(JsonNode object, Set<String> known, Consumer<String> warnings) {
    unknownFields(object, known).forEach(name -> warnings.accept(
        "the unknown field " + GoQuote.quote(name) + " is ignored; the fields here are " + new TreeSet<>(known)));
  }

  private static PolicyLine ofV1beta1(JsonNode spec) {
    return new PolicyLine(text(spec, "user"), text(spec, "group"), spec.path("readonly").asBoolean(),
        text(spec, "namespace"), text(spec, "resource"), text(spec, "apiGroup"), text(spec, "nonResourcePath"))
        .forAuthenticated();
  }

  /** Parses the unversioned format, in which a missing field matches everything. */
  private static PolicyLine ofV0(JsonNode line) {
    var namespace = text(line, "namespace");
    var resource = text(line, "resource");
    var user = text(line, "user");
    var group = text(line, "group");
    return new PolicyLine(user.isEmpty() && group.isEmpty() ? ALL : user, group, line.path("readonly").asBoolean(),
        namespace.isEmpty() ? ALL : namespace, resource.isEmpty() ? ALL : resource, ALL,
        namespace.isEmpty() && resource.isEmpty() ? ALL : "").forAuthenticated();
  }

  /** Narrows a wildcard user or group to system:authenticated. */
  private PolicyLine forAuthenticated() {
    return user.equals(ALL) || group.equals(ALL)
        ? new PolicyLine("", Names.AUTHENTICATED, readOnly, namespace, resource, apiGroup, path)
        : this;
  }

  private static String text(JsonNode node, String field) {
    return node.path(field).asText("");
  }

  boolean isFor(User subject) {
    return !(user.isEmpty() && group.isEmpty())
        && (user.isEmpty() || user.equals(subject.name()))
        && (group.isEmpty() || subject.isIn(group));
  }

  boolean allows(Attributes wanted) {
    if (!isFor(wanted.user()) || (readOnly && !READ_VERBS.contains(wanted.verb()))) {
      return false;
    }
    return wanted.isResource()
        ? matches(namespace, wanted.namespace()) && matches(resource, wanted.resource())
        && matches(apiGroup, wanted.group()) : matches(path, wanted.path())
            || (path.endsWith(ALL) && wanted.path().startsWith(path.substring(0, path.length() - 1)));
  }

  private static boolean matches(String pattern, String wanted) {
    return pattern.equals(ALL) || pattern.equals(wanted);
  }

  /** Converts the line to RBAC rules, for a SelfSubjectRulesReview. */
  List<Rule> rules(String inNamespace) {
    var verbs = readOnly ? List.of("get", "list", "watch") : List.of(ALL);
    var onResources = resource.isEmpty() || !matches(namespace, inNamespace) ? List.<Rule>of()
        : List.of(new Rule(verbs, List.of(apiGroup), List.of(resource), List.of(), List.of()));
    return path.isEmpty() ? onResources
        : Stream.concat(
            onResources.stream(), Stream.of(Rule.onUrls(verbs, List.of(path)))).toList();
  }
}
