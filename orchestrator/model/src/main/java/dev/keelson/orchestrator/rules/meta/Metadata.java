package dev.keelson.orchestrator.rules.meta;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.meta.v1.ManagedFieldsEntryField;
import dev.keelson.orchestrator.rules.fields.meta.v1.ObjectMetaField;
import dev.keelson.orchestrator.rules.fields.meta.v1.OwnerReferenceField;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Labels;
import dev.keelson.orchestrator.value.NameRule;
import dev.keelson.orchestrator.value.Names;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks ObjectMeta (apimachinery's api/validation). Only the rule for names depends on the kind. */
public final class Metadata {
  /** Bounds the memory of watchers and caches, which hold the annotations. */
  private static final int ANNOTATION_BYTES_MAX = 256 << 10;

  private static final int MANAGER_BYTES_MAX = 128;
  private static final int SUBRESOURCE_BYTES_MAX = 256;
  private static final Set<String> STANDARD_FINALIZERS = Set.of("kubernetes", "orphan", "foregroundDeletion");

  private Metadata() {}

  /** The metadata of an object of any kind, or of a template. */
  public static ObjectMetaField of(FieldValue object) {
    return new ObjectMetaField(object, ApiObject.METADATA_FIELD);
  }

  /** Checks the metadata of a new object, after name generation. */
  public static void validateCreate(ObjectMetaField metadata, NameRule names, boolean namespaced) {
    var prefix = metadata.generateName();
    if (!prefix.blank()) {
      prefix.invalid(names.prefixProblems(prefix.text()));
    }
    var name = metadata.name();
    if (name.blank()) {
      name.required("name or generateName is required");
    } else {
      name.invalid(names.problems(name.text()));
    }
    namespace(metadata.namespace(), namespaced);
    Values.notNegative(metadata.generation());
    common(metadata);
    finalizers(metadata.finalizers());
  }

  /** Checks the metadata of an object embedded in a custom resource, which needs no name. */
  public static void embedded(ObjectMetaField metadata) {
    var prefix = metadata.generateName();
    if (!prefix.blank()) {
      prefix.invalid(NameRule.PATH_SEGMENT.prefixProblems(prefix.text()));
    }
    var name = metadata.name();
    if (!name.blank()) {
      name.invalid(NameRule.PATH_SEGMENT.problems(name.text()));
    }
    namespace(metadata.namespace(), !metadata.namespace().blank());
    Values.notNegative(metadata.generation());
    common(metadata);
    finalizers(metadata.finalizers());
  }

  /** Checks only a template's labels and annotations. Kubernetes leaves "metadata" out of these paths. */
  public static void template(FieldValue template) {
    Values.labels(template.pseudoField("labels").with(of(template).labels().node()));
    annotations(template.pseudoField("annotations").with(of(template).annotations().node()));
  }

  public static void validateUpdate(ObjectMetaField metadata, ObjectMetaField old) {
    if (old.deletionTimestamp().present()) {
      noNewFinalizers(metadata.finalizers(), old.finalizers());
    }
    var generation = metadata.generation();
    if (generation.number() < old.generation().number()) {
      generation.orZero().invalid("must not be decremented");
    }
    Values.unchangedFields(old, metadata.name(), metadata.namespace(), metadata.uid(), metadata.creationTimestamp(),
        metadata.deletionTimestamp(), metadata.deletionGracePeriodSeconds());
    var prefix = metadata.generateName();
    if (!metadata.legacyRules() && !prefix.blank()) {
      prefix.invalid(NameRule.PATH_SEGMENT.prefixProblems(prefix.text()));
    }
    common(metadata);
    finalizers(metadata.finalizers());
  }

  private static void common(ObjectMetaField metadata) {
    Values.labels(metadata.labels());
    annotations(metadata.annotations());
    owners(metadata.ownerReferences());
    metadata.managedFields().forEach(Metadata::managedFieldsEntry);
  }

  private static void namespace(FieldValue namespace, boolean namespaced) {
    if (!namespaced) {
      if (!namespace.blank()) {
        namespace.forbidden("not allowed on this type");
      }
    } else if (namespace.blank()) {
      namespace.required("");
    } else {
      namespace.invalid(Names.labelErrors(namespace.text()));
    }
  }

  /** Checks annotations. Unlike a label key, an annotation key may have upper-case letters in its prefix. */
  private static void annotations(FieldValue annotations) {
    var bytes = 0L;
    for (var key : annotations.keys()) {
      Labels.keyErrors(key.toLowerCase(Locale.ROOT)).forEach(problem -> annotations.invalid(key, problem));
      bytes += utf8Length(key) + utf8Length(annotations.key(key).text());
    }
    if (bytes > ANNOTATION_BYTES_MAX) {
      annotations.tooLong(ANNOTATION_BYTES_MAX);
    }
  }

  private static long utf8Length(String text) {
    return text.getBytes(StandardCharsets.UTF_8).length;
  }

  private static void owners(ListField<OwnerReferenceField> owners) {
    var controller = "";
    for (var owner : owners) {
      if (owners.release().atLeast(Release.V1_34)) {
        owner(OwnerReferenceField.of(owners.with(owner.node()))); // Kubernetes leaves the index out of these paths
      } else {
        owner(owner);
      }
      var name = owner.kind().text() + "/" + owner.name().text();
      if (owner.controller().flag() && !controller.isEmpty()) {
        owners.invalid(owners.node(),
            "Only one reference can have Controller set to true. Found \"true\" in references for " + controller
                + " and " + name);
      } else if (owner.controller().flag()) {
        controller = name;
      }
    }
  }

  private static void owner(OwnerReferenceField owner) {
    var version = owner.apiVersion();
    boolean since134 = owner.release().atLeast(Release.V1_34);
    if (version.blank() && !since134) {
      version.required("must not be empty");
    } else if (!isGroupVersion(version.text())) {
      version.invalid(since134 ? "version must not be empty" : "must be <group>/<version> or <version>");
    }
    for (var field : List.of(owner.kind(), owner.name(), owner.uid())) {
      if (field.blank() && since134) {
        field.invalid("must not be empty");
      } else if (field.blank()) {
        field.required("must not be empty");
      }
    }
    if (version.is("v1") && owner.kind().is("Event")) {
      owner.invalid("/v1, Kind=Event is disallowed from being an owner");
    }
  }

  private static boolean isGroupVersion(String text) {
    int slash = text.indexOf('/');
    return slash == text.lastIndexOf('/') && slash < text.length() - 1;
  }

  /** Most built-in kinds want a domain and a slash in the names of finalizers that are not Kubernetes' own. */
  public static void qualifiedFinalizers(ObjectMetaField metadata) {
    for (var name : metadata.finalizers()) {
      if (!name.text().contains("/") && !STANDARD_FINALIZERS.contains(name.text())) {
        var errorField = metadata.release().atLeast(Release.V1_34) ? name : metadata.finalizers();
        errorField.invalid(name.text(), "name is neither a standard finalizer name nor is it fully qualified");
      }
    }
  }

  private static void finalizers(FieldValue finalizers) {
    var names = new HashSet<>(Values.texts(finalizers));
    for (var name : Values.texts(finalizers)) {
      Labels.keyErrors(name).forEach(problem -> finalizers.invalid(name, problem));
    }
    if (names.contains("orphan") && names.contains("foregroundDeletion")) {
      finalizers.invalid("finalizer orphan and foregroundDeletion cannot be both set");
    }
  }

  private static void noNewFinalizers(FieldValue finalizers, FieldValue old) {
    var extra = new TreeSet<>(Values.texts(finalizers));
    extra.removeAll(new HashSet<>(Values.texts(old)));
    if (!extra.isEmpty()) {
      finalizers.forbidden(extra.stream().map(name -> JsonNodeFactory.instance.textNode(name).toString())
          .collect(Collectors.joining(", ", "no new finalizers can be added if the object is being deleted, found new"
              + " finalizers []string{", "}")));
    }
  }

  private static void managedFieldsEntry(ManagedFieldsEntryField entry) {
    var operation = entry.operation();
    if (operation.blank()) {
      operation.required("must not be empty");
    } else {
      Values.supported(operation, Set.of("Apply", "Update"));
    }
    var type = entry.fieldsType();
    if (!type.blank() && !type.is("FieldsV1")) {
      type.invalid("must be `FieldsV1`");
    }
    if (utf8Length(entry.manager().text()) > MANAGER_BYTES_MAX) {
      entry.manager().tooLong(MANAGER_BYTES_MAX);
    }
    if (utf8Length(entry.subresource().text()) > SUBRESOURCE_BYTES_MAX) {
      entry.subresource().tooLong(SUBRESOURCE_BYTES_MAX);
    }
  }
}
