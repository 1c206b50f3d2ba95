package dev.keelson.orchestrator.rules.access;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.value.Url;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates a CustomResourceDefinition, except for what its versions say about their objects. */
final class Definitions {
  static final KindRules RULES = KindRules.of(Definitions::created)
      .changing(Change.rechecked(Definitions::common).and(Definitions::changed))
      .status((definition, _) -> acceptedNames(definition));

  private static final String APPROVAL = "api-approved.kubernetes.io";
  private static final Pattern PROTECTED_GROUP = Pattern.compile("(.*\\.)?(k8s|kubernetes)\\.io");
  private static final Pattern UNPRINTABLE = Pattern.compile("[^\\p{L}\\p{M}\\p{N}\\p{P}\\p{S} ]");
  private static final int WARNING_BYTES_MAX = 256;

  private Definitions() {}

  private static void created(FieldValue definition) {
    var expected = definition.at("spec", "names", "plural").text() + "." + definition.at("spec", "group").text();
    for (var field : List.of("generateName", "name")) {
      var name = definition.at("metadata", field);
      if (!name.blank() && !name.is(expected)) {
        name.invalid("must be spec.names.plural+\".\"+spec.group");
      }
    }
    common(definition);
  }

  private static void common(FieldValue definition) {
    var spec = definition.at("spec");
    group(spec.at("group"));
    Values.oneOf(spec.at("scope"), Set.of("Cluster", "Namespaced"));
    versions(spec);
    List.of("plural", "singular", "kind", "listKind").forEach(name -> Values.requiredText(spec.at("names", name)));
    names(spec.at("names"));
    Conversions.check(spec.at("conversion"));
    storedVersions(definition.at("status", "storedVersions"), spec.at("versions"));
    if (PROTECTED_GROUP.matcher(spec.at("group").text()).matches()) {
      approval(definition.at("metadata", "annotations").key(APPROVAL));
    }
    if (spec.at("preserveUnknownFields").flag()) {
      spec.at("preserveUnknownFields").invalid(
          "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead");
    }
  }

  private static void group(FieldValue group) {
    if (group.blank()) {
      group.required("");
    } else if (!Names.subdomain(group.text()).isEmpty()) {
      group.invalid(String.join(",", Names.subdomain(group.text())));
    } else if (!group.text().contains(".")) {
      group.invalid("should be a domain with at least one dot");
    }
  }

  private static void approval(FieldValue annotation) {
    var rule = "protected groups must have approval annotation \"" + APPROVAL + "\"";
    var source = ", see https://github.com/kubernetes/enhancements/pull/1111";
    var text = annotation.text();
    if (text.isEmpty()) {
      annotation.required(rule + source);
    } else if (!text.startsWith("unapproved") && (!Url.problems(text).isEmpty() || Url.parse(text).host().isEmpty())) {
      annotation.invalid(rule + " with either a URL or a reason starting with \"unapproved\"" + source);
    }
  }

  private static void versions(FieldValue spec) {
    var versions = spec.at("versions");
    var all = versions.items();
    for (var version : all) {
      label(version.at("name"));
      deprecation(version);
      var schema = version.at("schema", "openAPIV3Schema");
      if (!schema.present()) {
        schema.required(spec.release().atLeast(Release.V1_34) ? "" : "schemas are required");
      }
    }
    if (all.stream().map(version -> version.at("name").text()).distinct().count() < all.size()) {
      versions.invalid("must contain unique version names");
    }
    if (all.stream().filter(version -> version.at("storage").flag()).count() != 1) {
      versions.invalid("must have exactly one version marked as storage version");
    }
    // Kubernetes reports the first name again, under the field that v1beta1 had for it.
    var first = versions.at(0).at("name");
    if (!first.blank()) {
      label(spec.at("version").with(first.node()));
    }
  }

  /** The text becomes an HTTP header. */
  private static void deprecation(FieldValue version) {
    var warning = version.at("deprecationWarning");
    var text = warning.text();
    if (!warning.present()) {
      return;
    }
    if (!version.at("deprecated").flag()) {
      warning.invalid("can only be set for deprecated versions");
      return;
    }
    if (text.isEmpty()) {
      warning.invalid("must not be an empty string");
    } else if (bytes(text) > WARNING_BYTES_MAX) {
      warning.invalid("must be <= " + WARNING_BYTES_MAX + " characters long");
    }
    var unprintable = UNPRINTABLE.matcher(text);
    if (unprintable.find()) {
      warning.invalid("must only contain printable UTF-8 characters; non-printable character found at index "
          + bytes(text.substring(0, unprintable.start())));
    }
  }

  private static int bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static void storedVersions(FieldValue stored, FieldValue versions) {
    if (stored.blank()) {
      stored.with(NullNode.getInstance()).invalid("must have at least one stored version");
      return;
    }
    var names = new HashSet<>(Values.texts(stored));
    var defined = new HashSet<String>();
    for (var version : versions.items()) {
      var name = version.at("name").text();
      defined.add(name);
      if (!names.remove(name) && version.at("storage").flag()) {
        stored.invalid("must have the storage version " + name);
      }
    }
    stored.items().stream().filter(name -> !defined.contains(name.text())).forEach(name -> name.invalid(
        ("missing from spec.versions; %1$s was previously a storage version, and must remain in spec.versions until a"
            + " storage migration ensures no data remains persisted in %1$s and removes %1$s from"
            + " status.storedVersions").formatted(name.text())));
  }

  /** The spec's own names can always be accepted, even if they were stored under more lenient rules. */
  private static void acceptedNames(FieldValue definition) {
    var accepted = definition.at("status", "acceptedNames");
    if (!SemanticEquality.same(accepted.node(), definition.at("spec", "names").node())) {
      names(accepted);
    }
  }

  private static void names(FieldValue names) {
    Stream.of(names.at("plural"), names.at("singular")).filter(name -> !name.blank()).forEach(Definitions::label);
    for (var kind : List.of(names.at("kind"), names.at("listKind"))) {
      var problems = Names.oldLabel(kind.text().toLowerCase(Locale.ROOT));
      if (!kind.blank() && !problems.isEmpty()) {
        kind.invalid("may have mixed case, but should otherwise match: " + String.join(",", problems));
      }
    }
    names.at("shortNames").items().forEach(Definitions::label);
    if (!names.at("kind").blank() && names.at("kind").is(names.at("listKind").text())) {
      names.at("listKind").invalid("kind and listKind may not be the same");
    }
    names.at("categories").items().forEach(Definitions::label);
  }

  private static void label(FieldValue name) {
    var problems = Names.oldLabel(name.text());
    if (!problems.isEmpty()) {
      name.invalid(String.join(",", problems));
    }
  }

  private static void changed(FieldValue definition, FieldValue old) {
    var spec = definition.at("spec");
    var before = old.at("spec");
    var established = old.at("status", "conditions").items().stream()
        .anyMatch(condition -> condition.at("type").is("Established") && condition.at("status").is("True"));
    if (established) {
      Conversions.checkCaBundle(spec.at("conversion"), before.at("conversion"));
      Values.unchanged(spec.at("scope"), before.at("scope"));
      Values.unchanged(spec.at("names", "kind"), before.at("names", "kind"));
    }
    Values.unchanged(spec.at("group"), before.at("group"));
    Values.unchanged(spec.at("names", "plural"), before.at("names", "plural"));
  }
}
