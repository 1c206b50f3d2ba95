package dev.keelson.orchestrator.rules.access;

import com.fasterxml.jackson.databind.node.NullNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.SemanticEquality;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceDefinitionField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceDefinitionNamesField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceDefinitionSpecField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceDefinitionVersionField;
import dev.keelson.orchestrator.value.Names;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates a CustomResourceDefinition, except for the schemas and other per-version details of its objects. */
final class CrdValidation {
  static final KindRules<?> RULES = KindRules.of(CustomResourceDefinitionField::of, CrdValidation::validateCreate)
      .withUpdateCheck(Change.rechecked(CrdValidation::common).and(CrdValidation::validateUpdate))
      .status((crd, _) -> acceptedNames(crd));

  private static final Pattern UNPRINTABLE = Pattern.compile("[^\\p{L}\\p{M}\\p{N}\\p{P}\\p{S} ]");
  private static final int WARNING_BYTES_MAX = 256;

  private CrdValidation() {}

  private static void validateCreate(CustomResourceDefinitionField crd) {
    var expected = crd.spec().names().plural().text() + "." + crd.spec().group().text();
    for (var name : List.of(crd.metadata().generateName(), crd.metadata().name())) {
      if (!name.blank() && !name.is(expected)) {
        name.invalid("must be spec.names.plural+\".\"+spec.group");
      }
    }
    common(crd);
  }

  private static void common(CustomResourceDefinitionField crd) {
    var spec = crd.spec();
    group(spec.group());
    Values.oneOf(spec.scope(), Set.of("Cluster", "Namespaced"));
    versions(spec);
    List.of(spec.names().plural(), spec.names().singular(), spec.names().kind(), spec.names().listKind())
        .forEach(Values::requiredText);
    names(spec.names());
    Conversions.check(spec.conversion());
    storedVersions(crd.status().storedVersions(), spec.versions());
    if (ApiApproval.isRequiredIn(spec.group().text())) {
      approval(crd.metadata().annotations().key(ApiApproval.ANNOTATION));
    }
    if (spec.preserveUnknownFields().flag()) {
      spec.preserveUnknownFields().invalid(
          "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead");
    }
  }

  private static void group(FieldValue group) {
    if (group.blank()) {
      group.required("");
    } else if (!Names.subdomainErrors(group.text()).isEmpty()) {
      group.invalid(String.join(",", Names.subdomainErrors(group.text())));
    } else if (!group.text().contains(".")) {
      group.invalid("should be a domain with at least one dot");
    }
  }

  private static void approval(FieldValue annotation) {
    var approval = ApiApproval.of(annotation.text());
    switch (approval) {
      case MISSING -> annotation.required(approval.message(annotation.text()));
      case INVALID -> annotation.invalid(approval.message(annotation.text()));
      case APPROVED, UNAPPROVED -> { }
    }
  }

  private static void versions(CustomResourceDefinitionSpecField spec) {
    var versions = spec.versions();
    for (var version : versions) {
      label(version.name());
      deprecation(version);
      var schema = version.schema().openAPIV3Schema();
      if (!schema.present()) {
        schema.required(spec.release().atLeast(Release.V1_34) ? "" : "schemas are required");
      }
    }
    if (versions.stream().map(version -> version.name().text()).distinct().count() < versions.size()) {
      versions.invalid("must contain unique version names");
    }
    if (versions.stream().filter(version -> version.storage().flag()).count() != 1) {
      versions.invalid("must have exactly one version marked as storage version");
    }
    // Kubernetes reports the first name again, under the field that v1beta1 had for it.
    var first = versions.at(0).name();
    if (!first.blank()) {
      label(spec.pseudoField("version").with(first.node()));
    }
  }

  /** Checks the deprecation warning, which becomes an HTTP header. */
  private static void deprecation(CustomResourceDefinitionVersionField version) {
    var warning = version.deprecationWarning();
    var text = warning.text();
    if (!warning.present()) {
      return;
    }
    if (!version.deprecated().flag()) {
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

  private static void storedVersions(ListField<FieldValue> stored,
      ListField<CustomResourceDefinitionVersionField> versions) {
    if (stored.blank()) {
      stored.with(NullNode.getInstance()).invalid("must have at least one stored version");
      return;
    }
    var names = new HashSet<>(Values.texts(stored));
    var defined = new HashSet<String>();
    for (var version : versions) {
      var name = version.name().text();
      defined.add(name);
      if (!names.remove(name) && version.storage().flag()) {
        stored.invalid("must have the storage version " + name);
      }
    }
    stored.stream().filter(name -> !defined.contains(name.text())).forEach(name -> name.invalid(
        ("missing from spec.versions; %1$s was previously a storage version, and must remain in spec.versions until a"
            + " storage migration ensures no data remains persisted in %1$s and removes %1$s from"
            + " status.storedVersions").formatted(name.text())));
  }

  /** The spec's own names can always be accepted, even if they were stored under more lenient rules. */
  private static void acceptedNames(CustomResourceDefinitionField crd) {
    var accepted = crd.status().acceptedNames();
    if (!SemanticEquality.same(accepted.node(), crd.spec().names().node())) {
      names(accepted);
    }
  }

  private static void names(CustomResourceDefinitionNamesField names) {
    Stream.of(names.plural(), names.singular()).filter(name -> !name.blank()).forEach(CrdValidation::label);
    for (var kind : List.of(names.kind(), names.listKind())) {
      var problems = Names.dns1035LabelErrors(kind.text().toLowerCase(Locale.ROOT));
      if (!kind.blank() && !problems.isEmpty()) {
        kind.invalid("may have mixed case, but should otherwise match: " + String.join(",", problems));
      }
    }
    names.shortNames().forEach(CrdValidation::label);
    if (!names.kind().blank() && names.kind().is(names.listKind().text())) {
      names.listKind().invalid("kind and listKind may not be the same");
    }
    names.categories().forEach(CrdValidation::label);
  }

  private static void label(FieldValue name) {
    var problems = Names.dns1035LabelErrors(name.text());
    if (!problems.isEmpty()) {
      name.invalid(String.join(",", problems));
    }
  }

  private static void validateUpdate(CustomResourceDefinitionField crd, CustomResourceDefinitionField old) {
    var spec = crd.spec();
    var before = old.spec();
    var established = old.status().conditions().stream()
        .anyMatch(condition -> condition.type().is("Established") && condition.status().is("True"));
    if (established) {
      Conversions.checkCaBundle(spec.conversion(), before.conversion());
      Values.unchanged(spec.scope(), before.scope());
      Values.unchanged(spec.names().kind(), before.names().kind());
    }
    Values.unchanged(spec.group(), before.group());
    Values.unchanged(spec.names().plural(), before.names().plural());
  }
}
