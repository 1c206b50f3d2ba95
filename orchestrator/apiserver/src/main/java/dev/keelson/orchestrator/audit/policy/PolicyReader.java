package dev.keelson.orchestrator.audit.policy;

import dev.keelson.orchestrator.audit.AuditLevel;
import dev.keelson.orchestrator.audit.policy.Rule.GroupResources;
import dev.keelson.orchestrator.config.ConfigNode;
import dev.keelson.orchestrator.value.Names;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Reads a policy file. Unknown fields are refused, because a rule with a misspelled matcher would match too much. */
final class PolicyReader {
  private PolicyReader() {}

  static List<Rule> rules(ConfigNode policy) {
    var _ = policy.get("kind").oneOf(List.of("Policy"));
    var _ = policy.get("apiVersion").oneOf(List.of("audit.k8s.io/v1"));
    var rules = policy.fields("apiVersion", "kind", "metadata", "rules", "omitStages", "omitManagedFields")
        .get("rules");
    if (rules.items().isEmpty()) {
      throw rules.required("add a rule, such as \"- level: Metadata\"");
    }
    var common = recording(policy, AuditLevel.NONE, Recording.NONE);
    return rules.items().stream().map(rule -> rule(rule, common)).toList();
  }

  private static Rule rule(ConfigNode node, Recording common) {
    var rule = node.fields("level", "users", "userGroups", "verbs", "resources", "namespaces", "nonResourceURLs",
        "omitStages", "omitManagedFields");
    var resources = rule.get("resources").items().stream().map(PolicyReader::resources).toList();
    var namespaces = texts(rule.get("namespaces"));
    var urls = rule.get("nonResourceURLs");
    for (var url : urls.items()) {
      if (!resources.isEmpty() || !namespaces.isEmpty()) {
        throw urls.forbidden("a rule cannot also have resources or namespaces; write two rules");
      }
      if (!url.text().matches("\\*|/[^*]*\\*?")) {
        throw url.invalid("must begin with \"/\", and can have \"*\" only at its end");
      }
    }
    return new Rule(recording(rule, choice(rule.get("level"), AuditLevel.values()), common), texts(rule.get("users")),
        texts(rule.get("userGroups")), texts(rule.get("verbs")), resources, namespaces, texts(urls));
  }

  private static GroupResources resources(ConfigNode entry) {
    var group = entry.fields("group", "resources", "resourceNames").get("group");
    if (!group.text().isEmpty() && !Names.subdomainErrors(group.text()).isEmpty()) {
      throw group.invalid("must be an API group without a version, such as apps, or \"\" for the core group");
    }
    var resources = texts(entry.get("resources"));
    var names = texts(entry.get("resourceNames"));
    if (resources.isEmpty() && !names.isEmpty()) {
      throw entry.get("resourceNames").forbidden("also list the resources that have these names");
    }
    return new GroupResources(group.text(), resources, names);
  }

  /** A rule omits the policy's stages in addition to its own, and can override omitManagedFields. */
  private static Recording recording(ConfigNode owner, AuditLevel level, Recording inherited) {
    var stages = new HashSet<>(inherited.omitStages());
    owner.get("omitStages").items().forEach(stage -> stages.add(choice(stage, Stage.values())));
    return new Recording(level, Set.copyOf(stages), owner.get("omitManagedFields").flag(inherited.omitManagedFields()));
  }

  private static <T> T choice(ConfigNode node, T[] choices) {
    var names = Arrays.stream(choices).map(Object::toString).toList();
    return choices[names.indexOf(node.oneOf(names))];
  }

  private static List<String> texts(ConfigNode list) {
    return list.items().stream().map(ConfigNode::text).toList();
  }
}
