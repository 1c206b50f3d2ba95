package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.node.TextNode;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import dev.keelson.orchestrator.cel.Patterns;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks lengths, patterns and formats of strings. Both patterns and strings come from users, so they are matched in
 * linear time, with the syntax of Go.
 */
final class StringCheck {
  private final Map<String, Optional<Pattern>> patterns = new ConcurrentHashMap<>();
  private final Release release;

  StringCheck(Release release) {
    this.release = release;
  }

  void check(String path, String text, JSONSchemaProps schema, List<FieldError> errors) {
    int length = text.codePointCount(0, text.length());
    long most = schema.maxLength().orElse(Integer.MAX_VALUE);
    if (length > most) {
      errors.add(FieldError.tooLong(path, (int) most));
    }
    long least = schema.minLength().orElse(0);
    if (length < least) {
      errors.add(SchemaErrors.invalid(path, TextNode.valueOf(text), "should be at least " + least + " chars long"));
    }
    var pattern = schema.pattern();
    if (!pattern.isEmpty() && !matches(pattern, text)) {
      errors.add(SchemaErrors.invalid(path, TextNode.valueOf(text), "should match '" + pattern + "'"));
    }
    var format = schema.format();
    if (!Formats.accepts(format, text, release)) {
      errors.add(SchemaErrors.type(path, text, format));
    }
  }

  /** An invalid pattern matches nothing. */
  private boolean matches(String pattern, String text) {
    return patterns.computeIfAbsent(pattern, StringCheck::compiled).filter(known -> known.matcher(text).find())
        .isPresent();
  }

  private static Optional<Pattern> compiled(String pattern) {
    try {
      return Optional.of(Patterns.compile(pattern));
    } catch (PatternSyntaxException _) {
      return Optional.empty();
    }
  }
}
