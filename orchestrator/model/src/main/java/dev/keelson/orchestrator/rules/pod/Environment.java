package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ConfigMapKeySelectorField;
import dev.keelson.orchestrator.rules.fields.core.v1.EnvFromSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.EnvVarField;
import dev.keelson.orchestrator.rules.fields.core.v1.EnvVarSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.FileKeySelectorField;
import dev.keelson.orchestrator.rules.fields.core.v1.LocalObjectReferenceField;
import dev.keelson.orchestrator.rules.fields.core.v1.ObjectFieldSelectorField;
import dev.keelson.orchestrator.rules.fields.core.v1.ResourceFieldSelectorField;
import dev.keelson.orchestrator.value.Identifiers;
import dev.keelson.orchestrator.value.Labels;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Validates environment variables, and the references to fields, resources and keys that they share with volumes. */
final class Environment {
  private static final Set<String> FIELDS = Set.of("metadata.name", "metadata.namespace", "metadata.uid",
      "spec.nodeName", "spec.serviceAccountName", "status.hostIP", "status.hostIPs", "status.podIP", "status.podIPs");
  private static final Set<String> RESOURCES = Set.of("limits.cpu", "limits.memory", "limits.ephemeral-storage",
      "requests.cpu", "requests.memory", "requests.ephemeral-storage");
  private static final List<String> DIVISORS_OF_BYTES =
      List.of("1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei");

  private Environment() {}

  static void variables(ListField<EnvVarField> variables, VolumeNames volumes) {
    for (var variable : variables) {
      Values.required(variable.name(), Environment::variableName);
      if (variable.valueFrom().present()) {
        file(variable.valueFrom().fileKeyRef(), volumes);
        source(variable.valueFrom(), variable.value());
      }
    }
  }

  private static void variableName(FieldValue name) {
    name.invalid(Identifiers.envNameErrors(name.text()));
  }

  private static void source(EnvVarSourceField from, FieldValue value) {
    var present = Stream.of(from.fieldRef(), from.resourceFieldRef(), from.configMapKeyRef(), from.secretKeyRef(),
        from.fileKeyRef()).filter(FieldValue::present).count();
    if (from.fieldRef().present()) {
      field(from.fieldRef(), FIELDS);
    }
    if (from.resourceFieldRef().present()) {
      resource(from.resourceFieldRef(), false);
    }
    key(from.configMapKeyRef());
    key(ConfigMapKeySelectorField.of(from.secretKeyRef()));
    if (present == 0) {
      from.invalid("", "must specify one of: `fieldRef`, `resourceFieldRef`, `configMapKeyRef`"
          + (from.enabled(Feature.ENV_FILES) ? ", `secretKeyRef` or `fileKeyRef`" : " or `secretKeyRef`"));
    } else if (!value.blank()) {
      from.invalid("", "may not be specified when `value` is not empty");
    } else if (present > 1) {
      from.invalid("", "may not have more than one field specified at a time");
    }
  }

  /** Checks a reference to a pod field, such as {@code metadata.name} or {@code metadata.labels['app']}. */
  static void field(ObjectFieldSelectorField reference, Set<String> fields) {
    var path = reference.fieldPath();
    if (reference.apiVersion().blank()) {
      reference.apiVersion().required("");
    } else if (path.blank()) {
      path.required("");
    } else if (!reference.apiVersion().is("v1") && !reference.legacyRules()) {
      path.invalid("error converting fieldPath: unsupported pod version: " + reference.apiVersion().text());
    } else if (hasSubscript(path.text())) {
      subscript(reference, path.text());
    } else if (path.is("spec.host") && !path.legacyRules()) { // the old name
      Values.supported(path.with(TextNode.valueOf("spec.nodeName")), fields);
    } else if (!fields.contains(path.text())) {
      path.unsupported(fields);
    }
  }

  private static boolean hasSubscript(String path) {
    return path.endsWith("']") && path.substring(0, path.length() - 2).contains("['");
  }

  private static void subscript(FieldValue reference, String path) {
    var bracket = path.indexOf("['");
    var key = path.substring(bracket + 2, path.length() - 2);
    switch (path.substring(0, bracket)) {
      case "metadata.annotations" ->
          Labels.keyErrors(key.toLowerCase(Locale.ROOT)).forEach(problem ->
              reference.invalid(key.toLowerCase(Locale.ROOT), problem));
      case "metadata.labels" -> Labels.keyErrors(key).forEach(problem -> reference.invalid(key, problem));
      default -> reference.invalid(path.substring(0, bracket), "does not support subscript");
    }
  }

  static void resource(ResourceFieldSelectorField reference, boolean inVolume) {
    var resource = reference.resource();
    if (inVolume && reference.containerName().blank()) {
      reference.containerName().required("");
    } else if (resource.blank()) {
      resource.required("");
    } else if (!isKnown(resource.text())) {
      resource.unsupported(RESOURCES);
    }
    divisor(reference.divisor(), resource.text());
  }

  private static void divisor(FieldValue divisor, String resource) {
    if (divisor.blank() || divisor.is("0")) {
      return;
    }
    if (resource.endsWith(".cpu")) {
      if (!divisor.is("1") && !divisor.is("1m")) {
        divisor.invalid(resource, "only divisor's values 1m and 1 are supported with the cpu resource");
      }
    } else if (!divisor.legacyRules() && isKnown(resource) && !DIVISORS_OF_BYTES.contains(divisor.text())) {
      var name = switch (resource.substring(resource.indexOf('.') + 1)) {
        case "memory" -> "memory";
        case "ephemeral-storage" -> "local ephemeral storage";
        default -> "hugepages";
      };
      divisor.invalid(resource, "only divisor's values " + String.join(", ", DIVISORS_OF_BYTES)
          + " are supported with the " + name + " resource");
    }
  }

  private static boolean isKnown(String resource) {
    return RESOURCES.contains(resource) || resource.startsWith("limits.hugepages-")
        || resource.startsWith("requests.hugepages-");
  }

  private static void file(FileKeySelectorField reference, VolumeNames volumes) {
    if (!reference.present()) {
      return;
    }
    Values.required(reference.key(), Environment::variableName);
    var volume = reference.volumeName();
    if (volume.blank()) {
      volume.required("");
    } else if (!volumes.names().contains(volume.text())) {
      volume.notFound();
    } else if (!volumes.emptyDirs().contains(volume.text())) {
      volume.invalid("referenced volume must be of type emptyDir");
    }
    Values.requiredText(reference.pathField());
    Paths.noBackSteps(reference.pathField());
  }

  private static void key(ConfigMapKeySelectorField reference) {
    if (!reference.present()) {
      return;
    }
    Values.subdomain(reference.name());
    var key = reference.key();
    if (key.blank()) {
      key.required("");
    } else {
      key.invalid(Identifiers.configKeyErrors(key.text()));
    }
  }

  static void sources(ListField<EnvFromSourceField> sources) {
    for (var source : sources) {
      if (!source.prefix().blank()) {
        variableName(source.prefix());
      }
      var references = Stream.of(source.configMapRef(), source.secretRef()).filter(FieldValue::present)
          .map(LocalObjectReferenceField::of).toList();
      for (var reference : references) {
        Values.required(reference.name(), Values::subdomain);
      }
      if (references.isEmpty()) {
        sources.invalid("", "must specify one of: `configMapRef` or `secretRef`");
      } else if (references.size() > 1) {
        sources.invalid("", "may not have more than one field specified at a time");
      }
    }
  }
}
