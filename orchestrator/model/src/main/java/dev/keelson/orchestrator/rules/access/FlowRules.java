package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.NonResourcePolicyRuleField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.PolicyRulesWithSubjectsField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.ResourcePolicyRuleField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.ServiceAccountSubjectField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.SubjectField;
import dev.keelson.orchestrator.value.Names;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Validates the rules of a FlowSchema: who and what it matches. */
final class FlowRules {
  private static final Set<String> VERBS =
      Set.of("create", "delete", "deletecollection", "get", "list", "patch", "proxy", "update", "watch");

  private FlowRules() {}

  static void check(PolicyRulesWithSubjectsField rule) {
    if (rule.subjects().blank()) {
      rule.subjects().required("subjects must contain at least one value");
    }
    rule.subjects().forEach(FlowRules::subject);
    if (rule.resourceRules().blank() && rule.nonResourceRules().blank()) {
      rule.required("at least one of resourceRules and nonResourceRules has to be non-empty");
    }
    rule.resourceRules().forEach(FlowRules::resources);
    rule.nonResourceRules().forEach(FlowRules::paths);
  }

  private static void subject(SubjectField subject) {
    var kind = subject.kind();
    var members = Map.of("ServiceAccount", subject.serviceAccount(), "User", subject.user(), "Group", subject.group());
    var member = members.get(kind.text());
    if (member == null) {
      kind.unsupported(members.keySet());
      return;
    }
    if (!member.present()) {
      member.required(member.fieldName() + " is required when subject kind is '" + kind.text() + "'");
    } else if (kind.is("ServiceAccount")) {
      account(subject.serviceAccount());
    } else {
      Values.requiredText(kind.is("User") ? subject.user().name() : subject.group().name());
    }
    new TreeMap<>(members).forEach((other, field) -> {
      if (!kind.is(other) && field.present()) {
        field.forbidden(field.fieldName() + " is forbidden when subject kind is not '" + other + "'");
      }
    });
  }

  private static void account(ServiceAccountSubjectField account) {
    Values.requiredText(account.name());
    if (!account.name().blank() && !account.name().is("*")) {
      Values.subdomain(account.name());
    }
    if (account.namespace().blank()) {
      account.namespace().required("must specify namespace for service account");
    } else {
      Values.label(account.namespace());
    }
  }

  private static void resources(ResourcePolicyRuleField rule) {
    verbs(rule.verbs());
    checkEntries(rule.apiGroups(), "resource rules must supply at least one api group", "api groups");
    checkEntries(rule.resources(), "resource rules must supply at least one resource", "resources");
    var namespaces = rule.namespaces();
    boolean cluster = rule.clusterScope().flag();
    if ((!cluster || !namespaces.blank()) && checkEntries(namespaces,
        "resource rules that are not cluster scoped must supply at least one namespace", "namespaces")) {
      namespaces.forEach(name -> Names.labelErrors(name.text())
          .forEach(problem -> name.invalid("each member of this list must be '*' or a DNS-1123 label; " + problem)));
    }
  }

  private static void paths(NonResourcePolicyRuleField rule) {
    verbs(rule.verbs());
    var paths = rule.nonResourceURLs();
    if (checkEntries(paths, "nonResourceURLs must contain at least one value", "non-resource URLs")) {
      paths.forEach(FlowRules::path);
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
    if (checkEntries(verbs, "verbs must contain at least one value", "verbs")
        && !VERBS.containsAll(Values.texts(verbs))) {
      verbs.unsupported(verbs.node(), VERBS);
    }
  }

  /** Checks that a list is not empty and that a wildcard is alone. Returns whether it has entries and no wildcard. */
  static boolean checkEntries(FieldValue list, String ifEmpty, String others) {
    boolean wildcard = Values.texts(list).contains("*");
    if (list.blank()) {
      list.required(ifEmpty);
    } else if (wildcard && list.size() > 1) {
      list.invalid("if '*' is present, must not specify other " + others);
    }
    return !list.blank() && !wildcard;
  }
}
