package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.value.Names;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Validates the rules of a FlowSchema: who and what it matches. */
final class FlowRules {
  private static final Set<String> VERBS =
      Set.of("create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch");
  private static final Map<String, String> SUBJECTS =
      Map.of("ServiceAccount", "serviceAccount", "User", "user", "Group", "group");

  private FlowRules() {}

  static void check(FieldValue rule) {
    if (rule.at("subjects").blank()) {
      rule.at("subjects").required("subjects must contain at least one value");
    }
    rule.at("subjects").items().forEach(FlowRules::subject);
    if (rule.at("resourceRules").blank() && rule.at("nonResourceRules").blank()) {
      rule.required("at least one of resourceRules and nonResourceRules has to be non-empty");
    }
    rule.at("resourceRules").items().forEach(FlowRules::resources);
    rule.at("nonResourceRules").items().forEach(FlowRules::paths);
  }

  private static void subject(FieldValue subject) {
    var kind = subject.at("kind");
    var own = SUBJECTS.get(kind.text());
    if (own == null) {
      kind.unsupported(SUBJECTS.keySet());
      return;
    }
    var member = subject.at(own);
    if (!member.present()) {
      member.required(own + " is required when subject kind is '" + kind.text() + "'");
    } else if (kind.is("ServiceAccount")) {
      account(member);
    } else {
      Values.requiredText(member.at("name"));
    }
    new TreeMap<>(SUBJECTS).forEach((other, field) -> {
      if (!field.equals(own) && subject.at(field).present()) {
        subject.at(field).forbidden(field + " is forbidden when subject kind is not '" + other + "'");
      }
    });
  }

  private static void account(FieldValue account) {
    Values.requiredText(account.at("name"));
    if (!account.at("name").blank() && !account.at("name").is("*")) {
      Values.subdomain(account.at("name"));
    }
    if (account.at("namespace").blank()) {
      account.at("namespace").required("must specify namespace for service account");
    } else {
      Values.label(account.at("namespace"));
    }
  }

  private static void resources(FieldValue rule) {
    verbs(rule.at("verbs"));
    hasEntries(rule.at("apiGroups"), "resource rules must supply at least one api group", "api groups");
    hasEntries(rule.at("resources"), "resource rules must supply at least one resource", "resources");
    var namespaces = rule.at("namespaces");
    boolean cluster = rule.at("clusterScope").flag();
    if ((!cluster || !namespaces.blank()) && hasEntries(namespaces,
        "resource rules that are not cluster scoped must supply at least one namespace", "namespaces")) {
      namespaces.items().forEach(name -> Names.label(name.text())
          .forEach(problem -> name.invalid("each member of this list must be '*' or a DNS-1123 label; " + problem)));
    }
  }

  private static void paths(FieldValue rule) {
    verbs(rule.at("verbs"));
    var paths = rule.at("nonResourceURLs");
    if (hasEntries(paths, "nonResourceURLs must contain at least one value", "non-resource URLs")) {
      paths.items().forEach(FlowRules::path);
    }
  }

  private static void path(FieldValue path) {
    var text = path.text();
    int wildcard = text.indexOf('*');
    if (text.isEmpty()) {
      path.invalid("must not be empty");
    } else if (!text.startsWith("/")) {
      path.invalid("must start with slash");
    } else if (text.contains(" ")) {
      path.invalid("must not contain white-space");
    } else if (text.contains("//")) {
      path.invalid("must not contain double slash");
    } else if (wildcard >= 0 && (wildcard < text.length() - 1 || !text.endsWith("/*"))) {
      path.invalid("wildcard can only do suffix matching");
    }
  }

  private static void verbs(FieldValue verbs) {
    if (hasEntries(verbs, "verbs must contain at least one value", "verbs")
        && !VERBS.containsAll(Values.texts(verbs))) {
      verbs.unsupported(verbs.node(), VERBS);
    }
  }

  /** Checks that a list is not empty and that a wildcard is alone. Returns whether it has entries and no wildcard. */
  private static boolean hasEntries(FieldValue list, String ifEmpty, String others) {
    boolean wildcard = Values.texts(list).contains("*");
    if (list.blank()) {
      list.required(ifEmpty);
    } else if (wildcard && list.size() > 1) {
      list.invalid("if '*' is present, must not specify other " + others);
    }
    return !list.blank() && !wildcard;
  }
}
