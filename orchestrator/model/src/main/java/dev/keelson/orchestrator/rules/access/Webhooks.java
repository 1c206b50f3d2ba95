package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MatchConditionField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MutatingWebhookConfigurationField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.MutatingWebhookField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.RuleWithOperationsField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.ServiceReferenceField;
import dev.keelson.orchestrator.rules.fields.admissionregistration.v1.WebhookClientConfigField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import dev.keelson.orchestrator.value.Names;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Validates admission webhooks. */
final class Webhooks {
  private static final int TIMEOUT_SECONDS_MAX = 30;
  private static final Set<String> OPERATIONS = Set.of("*", "CONNECT", "CREATE", "DELETE", "UPDATE");

  private Webhooks() {}

  static void check(MutatingWebhookConfigurationField configuration) {
    var names = new HashSet<String>();
    for (var webhook : configuration.webhooks()) {
      if (!names.add(webhook.name().text())) {
        webhook.name().duplicate();
      }
      webhook(webhook);
    }
  }

  private static void webhook(MutatingWebhookField webhook) {
    name(webhook.name());
    if (webhook.admissionReviewVersions().blank()) {
      webhook.admissionReviewVersions().required("must specify one of v1, v1beta1");
    } else if (!webhook.legacyRules()) {
      reviewVersions(webhook.admissionReviewVersions());
    }
    conditionNames(webhook.matchConditions());
    var effects = webhook.sideEffects();
    if (!effects.present()) {
      effects.required("must specify one of None, NoneOnDryRun");
    } else {
      Values.supported(effects, Set.of("None", "NoneOnDryRun"));
    }
    Values.supportedIfPresent(webhook.failurePolicy(), Set.of("Fail", "Ignore"));
    Values.supportedIfPresent(webhook.matchPolicy(), Set.of("Equivalent", "Exact"));
    Values.supportedIfPresent(webhook.reinvocationPolicy(), Set.of("IfNeeded", "Never"));
    var seconds = webhook.timeoutSeconds();
    if (seconds.present() && (seconds.number() < 1 || seconds.number() > TIMEOUT_SECONDS_MAX)) {
      seconds.invalid("the timeout value must be between 1 and 30 seconds");
    }
    LabelSelectors.check(webhook.namespaceSelector());
    LabelSelectors.check(webhook.objectSelector());
    webhook.rules().forEach(Webhooks::rule);
    client(webhook.clientConfig());
  }

  static void reviewVersions(ListField<FieldValue> versions) {
    var seen = new HashSet<String>();
    for (var version : versions) {
      if (seen.add(version.text())) {
        version.invalid(Names.dns1035LabelErrors(version.text()));
      } else {
        version.invalid("duplicate version");
      }
    }
    if (!seen.contains("v1") && !seen.contains("v1beta1")) {
      versions.invalid("must include at least one of v1, v1beta1");
    }
  }

  /** Checks the names of match conditions. Their expressions are checked where they are compiled. */
  static void conditionNames(ListField<MatchConditionField> conditions) {
    if (conditions.legacyRules()) {
      return;
    }
    var seen = new HashSet<String>();
    for (var condition : conditions) {
      var name = condition.name();
      Values.requiredText(name);
      if (!name.blank()) {
        Values.qualifiedName(name);
      }
      if (!name.blank() && !seen.add(name.text())) {
        name.duplicate();
      }
    }
  }

  private static void name(FieldValue name) {
    if (name.blank()) {
      name.required("");
    } else if (!Names.subdomainErrors(name.text()).isEmpty()) {
      name.invalid(String.join(",", Names.subdomainErrors(name.text())));
    } else if (name.text().chars().filter(c -> c == '.').count() < 2) {
      name.invalid("should be a domain with at least three segments separated by dots");
    }
  }

  static void rule(RuleWithOperationsField rule) {
    FlowRules.checkEntries(rule.apiGroups(), "", "API groups");
    FlowRules.checkEntries(rule.apiVersions(), "", "API versions");
    if (!rule.legacyRules() && !rule.resources().blank()) {
      resources(rule.resources());
    } else {
      FlowRules.checkEntries(rule.resources(), "", "resources");
    }
    FlowRules.checkEntries(rule.operations(), "", "operations");
    if (!rule.legacyRules()) {
      rule.apiVersions().forEach(Values::requiredText);
    }
    rule.operations().forEach(operation -> Values.supported(operation, OPERATIONS));
    Values.supportedIfPresent(rule.scope(), Set.of("*", "Cluster", "Namespaced"));
  }

  /** Wildcards must not overlap with the other entries. */
  private static void resources(ListField<FieldValue> resources) {
    var earlier = new HashSet<String>();
    var lastPlain = "";
    for (var resource : resources) {
      Values.requiredText(resource);
      var parts = resource.text().split("/", 2);
      if (parts.length == 1) {
        lastPlain = resource.blank() ? lastPlain : resource.text();
      } else {
        Stream.of(parts[0] + "/*", "*/" + parts[1]).filter(earlier::contains).forEach(wildcard ->
            resource.invalid("if '" + wildcard + "' is present, must not specify " + resource.text()));
      }
      earlier.add(resource.text());
    }
    if (resources.size() > 1 && earlier.contains("*/*")) {
      resources.invalid("if '*/*' is present, must not specify other resources");
    }
    if (earlier.contains("*") && !lastPlain.equals("*")) {
      resources.invalid("if '*' is present, must not specify other resources without subresources");
    }
  }

  /** Checks the client config of an admission or conversion webhook. */
  static void client(WebhookClientConfigField client) {
    var address = client.url();
    var service = client.service();
    if (address.present() == service.present()) {
      client.required("exactly one of url or service is required");
    } else if (address.present()) {
      address(address);
    } else {
      service(service);
    }
  }

  private static void address(FieldValue address) {
    try {
      var uri = new URI(address.text().equals("https://") ? "https:///" : address.text().replace(" ", "%20"));
      if (!"https".equals(uri.getScheme())) {
        address.invalid(Objects.toString(uri.getScheme(), ""),
            "'https' is the only allowed URL scheme; desired format: https://host[/path]");
      }
      if (uri.getHost() == null) {
        address.invalid("", "host must be specified; desired format: https://host[/path]");
      }
      if (uri.getUserInfo() != null) {
        address.invalid(uri.getUserInfo().replaceFirst(":.*", ""), "user information is not permitted in the URL");
      }
      if (uri.getFragment() != null) {
        address.invalid(uri.getFragment(), "fragments are not permitted in the URL");
      }
      if (uri.getQuery() != null) {
        address.invalid(uri.getQuery(), "query parameters are not permitted in the URL");
      }
    } catch (URISyntaxException malformed) {
      address.invalid("url must be a valid URL: " + malformed.getReason() + "; desired format: https://host[/path]");
    }
  }

  private static void service(ServiceReferenceField service) {
    // Kubernetes reports a missing name under namespace, and vice versa.
    Values.requiredText(service.name().shownAs(service.namespace()));
    Values.requiredText(service.namespace().shownAs(service.name()));
    port(service.port());
    var path = service.pathField();
    if (path.blank() || path.is("/")) {
      return;
    }
    if (!path.text().startsWith("/")) {
      path.invalid("must start with a '/'");
    }
    var segments = path.text().substring(1).replaceFirst("/$", "").split("/", -1);
    for (int i = 0; !path.legacyRules() && i < segments.length; i++) {
      var segment = "segment[" + i + "]";
      if (segments[i].isEmpty()) {
        path.invalid(segment + " may not be empty");
      } else {
        Names.subdomainErrors(segments[i]).forEach(problem -> path.invalid(segment + ": " + problem));
      }
    }
  }

  static void port(FieldValue port) {
    if (port.present() && !port.passes(Values::portNumber)) {
      port.invalid("port is not valid: must be between 1 and 65535, inclusive");
    }
  }
}
