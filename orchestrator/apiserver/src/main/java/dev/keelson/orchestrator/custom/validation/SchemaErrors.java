package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.status.FieldError;
import java.util.List;
import java.util.regex.Matcher;

/** Builds error messages as kube-openapi writes them. */
final class SchemaErrors {
  /** How Go prints the path of an error that has none. */
  private static final String NIL_PATH = "<nil>";

  private SchemaErrors() {}

  static FieldError invalid(String path, JsonNode value, String rule) {
    return FieldError.invalid(path.isEmpty() ? NIL_PATH : path, value, path + " in body " + rule);
  }

  static FieldError type(String path, String value, String type) {
    return FieldError.type(path.isEmpty() ? NIL_PATH : path, value,
        path + " in body must be of type " + type + ": \"" + value + '"');
  }

  /** Builds the error of anyOf, oneOf, allOf or not, which has no path of its own. */
  static FieldError withoutPath(String path, String rule) {
    return FieldError.invalid(NIL_PATH, "", '"' + path + "\" " + rule);
  }

  static FieldError notSupported(String path, JsonNode value, List<JsonNode> allowed) {
    var choices = allowed.stream().map(SchemaErrors::plain).toList();
    var error = FieldError.notSupported(path, plain(value), choices);
    return value.isTextual() ? error : new FieldError(path, error.reason(),
        error.body().replaceFirst("\"[^\"]*\"", Matcher.quoteReplacement(value.toString())));
  }

  /** Prefixes an error's path with "status", because the status was validated on its own. */
  static FieldError inStatus(FieldError error) {
    var path = error.path().isEmpty() || error.path().equals(NIL_PATH) ? "status" : "status." + error.path();
    return new FieldError(path, error.reason(), error.body());
  }

  private static String plain(JsonNode value) {
    return value.isTextual() ? value.textValue() : value.toString();
  }
}
