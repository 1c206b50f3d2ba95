package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.meta.v1.ObjectMetaField;
import dev.keelson.orchestrator.rules.meta.Metadata;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.value.Names;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Validates embedded objects, which need apiVersion, kind and metadata (x-kubernetes-embedded-resource). */
final class EmbeddedResources {
  private EmbeddedResources() {}

  /** @param prefix the prefix for the paths in errors */
  static void check(String prefix, JsonNode object, List<FieldError> errors, Release release) {
    var required = release.atLeast(Release.V1_34) ? "" : "must not be empty";
    stringError(prefix + "apiVersion", object.path("apiVersion"), required, EmbeddedResources::apiVersionProblem)
        .ifPresent(errors::add);
    stringError(prefix + "kind", object.path("kind"), required, EmbeddedResources::kindProblem).ifPresent(errors::add);
    if (object.path("metadata").isObject()) {
      Metadata.embedded(
          ObjectMetaField.of(FieldValue.of(object, errors).at(prefix + "metadata").with(object.path("metadata"))));
    }
  }

  private static Optional<FieldError> stringError(
      String path, JsonNode value, String required, Function<String, Optional<String>> problem) {
    if (value.isMissingNode() || value.isNull()) {
      return Optional.of(FieldError.required(path, required));
    }
    if (!value.isTextual()) {
      return Optional.of(FieldError.invalid(path, value, "must be a string"));
    }
    return (value.textValue().isEmpty() ? Optional.of("must not be empty") : problem.apply(value.textValue()))
        .map(detail -> FieldError.invalid(path, value, detail));
  }

  private static Optional<String> apiVersionProblem(String text) {
    return text.indexOf('/') == text.lastIndexOf('/')
        ? Optional.empty() : Optional.of("unexpected GroupVersion string: " + text);
  }

  private static Optional<String> kindProblem(String text) {
    return Optional.of(Names.dns1035LabelErrors(text.toLowerCase(Locale.ROOT))).filter(problems -> !problems.isEmpty())
        .map(problems -> "may have mixed case, but should otherwise match: " + String.join(",", problems));
  }
}
