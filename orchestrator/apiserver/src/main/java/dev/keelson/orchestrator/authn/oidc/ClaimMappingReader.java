package dev.keelson.orchestrator.authn.oidc;

import dev.keelson.orchestrator.cel.CelEnvironment;
import dev.keelson.orchestrator.cel.type.DeclType;
import dev.keelson.orchestrator.config.ConfigExpression;
import dev.keelson.orchestrator.config.ConfigNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and validates the rules and mappings of one entry of {@code jwt} in an AuthenticationConfiguration. */
final class ClaimMappingReader {
  private static final Pattern EXTRA_KEY = Pattern.compile("([a-z0-9.-]+)/[a-z0-9/._~%!$&'()*+,;=:-]+");
  private static final Pattern RESERVED_DOMAIN = Pattern.compile("(.*\\.)?(k8s|kubernetes)\\.io");

  private ClaimMappingReader() {}

  /** A class of its own, so that a file without expressions does not load CEL. */
  private static final class Languages {
    static final CelEnvironment CLAIMS = new CelEnvironment(Map.of("claims", DeclType.map(DeclType.ANY, 0)));
    static final CelEnvironment USER = new CelEnvironment(Map.of("user", DeclType.object("kubernetes.UserInfo",
        Map.of("username", DeclType.TEXT, "uid", DeclType.TEXT, "groups", DeclType.list(DeclType.TEXT, 0),
            "extra", DeclType.map(DeclType.list(DeclType.TEXT, 0), 0)), 2)));
  }

  static ClaimMapping read(ConfigNode jwt) {
    var mappings = jwt.get("claimMappings").fields("username", "groups", "uid", "extra");
    var username = mappings.get("username");
    var name = prefixedSource(username, "string");
    if (name.claim().isEmpty() && name.expression().isEmpty()) {
      throw username.required("set claim or expression");
    }
    var required = new LinkedHashMap<String, String>();
    var claimRules = claimRules(jwt.get("claimValidationRules").items(), required);
    var extra = extra(mappings.get("extra").items());
    var others = Stream.concat(claimRules.stream().map(ClaimMapping.Rule::condition),
        Stream.concat(Stream.of(name), extra.values().stream()).flatMap(source -> source.expression().stream()));
    if (name.expression().filter(each -> uses(each, "email")).isPresent()
        && others.noneMatch(each -> uses(each, "email_verified"))) {
      throw username.get("expression").invalid("an unverified address could name another user: check"
          + " claims.email_verified here, in claimValidationRules or in an extra mapping");
    }
    return new ClaimMapping(name, prefixedSource(mappings.get("groups"), "string", "list", "null_type"),
        source(mappings.get("uid").fields("claim", "expression"), "string"), extra, required, claimRules,
        userRules(jwt.get("userValidationRules").items()));
  }

  private static boolean uses(ConfigExpression expression, String claim) {
    var selection = Pattern.compile("\\bclaims\\s*\\.\\??\\s*" + claim + "\\b");
    return selection.matcher(expression.expression().toString()).find();
  }

  private static ClaimMapping.Source prefixedSource(ConfigNode node, String... types) {
    var prefix = node.fields("claim", "prefix", "expression").get("prefix");
    if (node.get("claim").text().isEmpty()) {
      prefix.requireUnset("a prefix applies only to claim");
    } else if (!prefix.isPresent() && node.get("expression").text().isEmpty()) {
      throw prefix.required("a claim needs a prefix; write \"\" for none");
    }
    return source(node, types);
  }

  private static ClaimMapping.Source source(ConfigNode node, String... types) {
    if (node.get("expression").text().isEmpty()) {
      return ClaimMapping.Source.ofClaim(node.get("claim").text(), node.get("prefix").text());
    }
    node.get("claim").requireUnset("set claim or expression, not both");
    return ClaimMapping.Source.of(ConfigExpression.compile(node.get("expression"), Languages.CLAIMS, types));
  }

  private static Map<String, ClaimMapping.Source> extra(List<ConfigNode> mappings) {
    ConfigNode.requireDistinct(mappings.stream().map(mapping -> mapping.fields("key", "valueExpression").get("key")));
    var extra = new LinkedHashMap<String, ClaimMapping.Source>();
    for (var mapping : mappings) {
      var key = mapping.get("key");
      var parts = EXTRA_KEY.matcher(key.requiredText());
      if (!parts.matches() || !dev.keelson.orchestrator.value.Names.subdomainErrors(parts.group(1)).isEmpty()) {
        throw key.invalid("must be a lowercase path with a domain, such as example.com/tenant");
      }
      if (RESERVED_DOMAIN.matcher(parts.group(1)).matches()) {
        throw key.invalid("the domains k8s.io and kubernetes.io are reserved for Kubernetes");
      }
      extra.put(key.text(), ClaimMapping.Source.of(
          ConfigExpression.compile(mapping.get("valueExpression"), Languages.CLAIMS, "string", "list", "null_type")));
    }
    return extra;
  }

  /** Returns the rules with expressions, and adds the others to {@code required}. */
  private static List<ClaimMapping.Rule> claimRules(List<ConfigNode> nodes, Map<String, String> required) {
    ConfigNode.requireDistinct(nodes.stream().map(rule -> rule.get("claim")));
    ConfigNode.requireDistinct(nodes.stream().map(rule -> rule.get("expression")));
    var rules = new ArrayList<ClaimMapping.Rule>();
    for (var node : nodes) {
      var claim = node.fields("claim", "requiredValue", "expression", "message").get("claim").text();
      if (claim.isEmpty()) {
        node.get("requiredValue").requireUnset("applies only to claim");
        rules.add(rule(node, Languages.CLAIMS));
      } else {
        node.get("expression").requireUnset("set claim or expression, not both");
        node.get("message").requireUnset("applies only to expression");
        required.put(claim, node.get("requiredValue").text());
      }
    }
    return rules;
  }

  private static List<ClaimMapping.Rule> userRules(List<ConfigNode> nodes) {
    ConfigNode.requireDistinct(nodes.stream().map(rule -> rule.fields("expression", "message").get("expression")));
    return nodes.stream().map(node -> rule(node, Languages.USER)).toList();
  }

  private static ClaimMapping.Rule rule(ConfigNode node, CelEnvironment language) {
    return new ClaimMapping.Rule(
        ConfigExpression.compile(node.get("expression"), language, "bool"), node.get("message").text());
  }
}
