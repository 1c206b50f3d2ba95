package dev.keelson.orchestrator.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.release.Release;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A validation error of a field (apimachinery's field.Error).
 *
 * @param path such as {@code spec.containers[0].name}
 * @param reason the cause's reason, such as {@code FieldValueInvalid}
 * @param body what follows the path: {@code Invalid value: "x": must be ...}
 */
public record FieldError(String path, String reason, String body) {
  /** The most errors reported for one object. Three bytes of a request can cause several long errors. */
  public static final int REPORTED_MAX = 200;
  /** Paths and messages repeat keys and values of the request, which can have megabytes. */
  private static final int CHARS_MAX = 16 << 10;

  public FieldError {
    path = shortened(path);
    body = shortened(body);
  }

  /** Cuts out the middle, because the end says what is wrong. */
  private static String shortened(String text) {
    return text.length() <= CHARS_MAX
        ? text
        : text.substring(0, CHARS_MAX / 2) + "..." + text.substring(text.length() - CHARS_MAX / 2);
  }

  public static FieldError required(String path, String detail) {
    return new FieldError(path, "FieldValueRequired", "Required value" + detailSuffix(detail));
  }

  public static FieldError invalid(String path, JsonNode value, String detail) {
    return new FieldError(path, "FieldValueInvalid", "Invalid value: " + formatValue(value) + detailSuffix(detail));
  }

  public static FieldError invalid(String path, String value, String detail) {
    return new FieldError(path, "FieldValueInvalid", "Invalid value: " + GoQuote.quote(value) + detailSuffix(detail));
  }

  /** Returns an error that does not show the value. */
  public static FieldError invalid(String path, String detail) {
    return new FieldError(path, "FieldValueInvalid", "Invalid value" + detailSuffix(detail));
  }

  /** The values of a set are sorted, those of a list keep their order. */
  public static FieldError notSupported(String path, String value, Collection<String> supported) {
    var ordered = supported instanceof Set ? supported.stream().sorted() : supported.stream();
    var choices = ordered.map(GoQuote::quote).collect(Collectors.joining(", "));
    return new FieldError(path, "FieldValueNotSupported",
        "Unsupported value: " + GoQuote.quote(value) + (choices.isEmpty() ? "" : ": supported values: " + choices));
  }

  public static FieldError duplicate(String path, JsonNode value) {
    return new FieldError(path, "FieldValueDuplicate", "Duplicate value: " + formatValue(value));
  }

  public static FieldError forbidden(String path, String detail) {
    return new FieldError(path, "FieldValueForbidden", "Forbidden" + detailSuffix(detail));
  }

  public static FieldError notFound(String path, String value) {
    return new FieldError(path, "FieldValueNotFound", "Not found: " + GoQuote.quote(value));
  }

  public static FieldError tooLong(String path, int bytesMax) {
    return new FieldError(path, "FieldValueTooLong", "Too long: may not be more than " + bytesMax + " bytes");
  }

  public static FieldError tooMany(String path, int items, int itemsMax) {
    return new FieldError(path, "FieldValueTooMany",
        "Too many: " + items + ": must have at most " + itemsMax + " items");
  }

  public static FieldError type(String path, String value, String detail) {
    return new FieldError(path, "FieldValueTypeInvalid", "Invalid value: " + GoQuote.quote(value)
        + detailSuffix(detail));
  }

  /** Formats a list of strings like Go's %#v. */
  public static String goStrings(Collection<String> texts) {
    return texts.stream().map(GoQuote::quote).collect(Collectors.joining(", ", "[]string{", "}"));
  }

  /** Formats a list of strings as the release prints it in a field error: as JSON since 1.34. */
  public static String strings(Collection<String> texts, Release release) {
    return release.atLeast(Release.V1_34)
        ? texts.stream().map(GoQuote::quote).collect(Collectors.joining(",", "[", "]"))
        : goStrings(texts);
  }

  public String text() {
    return path + ": " + body;
  }

  Cause cause() {
    return new Cause(reason, body, path);
  }

  private static String formatValue(JsonNode value) {
    return value.isTextual() ? GoQuote.quote(value.textValue()) : value.toString();
  }

  private static String detailSuffix(String detail) {
    return detail.isEmpty() ? "" : ": " + detail;
  }
}
