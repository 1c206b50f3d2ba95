package dev.keelson.orchestrator.selector;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.status.Refusals;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Conditions on fields, all of which must be true: {@code status.phase!=Running,spec.nodeName=n1}. An absent field
 * counts as empty.
 */
public record FieldSelector(List<Term> terms) {
  public static final FieldSelector EVERYTHING = new FieldSelector(List.of());

  /** One condition; the field must have the value, or must have another. */
  public record Term(String field, boolean equal, String value) {
    @Override
    public String toString() {
      return field + (equal ? "=" : "!=") + value.replace("\\", "\\\\").replace(",", "\\,").replace("=", "\\=");
    }
  }

  public FieldSelector {
    terms = List.copyOf(terms);
  }

  /**
   * Parses the query parameter {@code fieldSelector}. {@link SelectableFields#check} checks the field names.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 400 with Kubernetes' message, if it is malformed
   */
  public static FieldSelector parse(String text) {
    return text.isEmpty()
        ? EVERYTHING
        : new FieldSelector(parts(text).stream().filter(part -> !part.isEmpty()).sorted()
            .map(part -> term(text, part)).toList());
  }

  /** Splits at commas, except after a backslash. */
  private static List<String> parts(String text) {
    var parts = new ArrayList<String>();
    var from = 0;
    for (var i = 0; i < text.length(); i++) {
      if (text.charAt(i) == '\\') {
        i++;
      } else if (text.charAt(i) == ',') {
        parts.add(text.substring(from, i));
        from = i + 1;
      }
    }
    parts.add(text.substring(from));
    return parts;
  }

  private static Term term(String selector, String part) {
    for (var i = 0; i < part.length(); i++) {
      for (var operator : List.of("!=", "==", "=")) {
        if (part.startsWith(operator, i)) {
          var value = unescaped(part.substring(i + operator.length()));
          return new Term(part.substring(0, i), !operator.equals("!="), value);
        }
      }
    }
    throw Refusals.badRequest("invalid selector: '%s'; can't understand '%s'".formatted(selector, part));
  }

  private static String unescaped(String value) {
    var text = new StringBuilder(value.length());
    for (var i = 0; i < value.length(); i++) {
      var c = value.charAt(i);
      if (c == ',' || c == '=') {
        throw Refusals.badRequest("invalid field selector: unescaped character in value: " + (int) c);
      }
      if (c == '\\') {
        i++;
        if (i == value.length() || "\\,=".indexOf(value.charAt(i)) < 0) {
          throw Refusals.badRequest("invalid field selector: invalid escape sequence: "
              + value.substring(i - 1, Math.min(i + 1, value.length())));
        }
      }
      text.append(value.charAt(i));
    }
    return text.toString();
  }

  public boolean isEverything() {
    return terms.isEmpty();
  }

  /** Whether all terms match. The function returns a field's value, or an empty string if it is absent. */
  public boolean matches(UnaryOperator<String> fields) {
    for (var term : terms) {
      if (fields.apply(term.field).equals(term.value) != term.equal) {
        return false;
      }
    }
    return true;
  }

  public boolean matches(SelectableFields fields, JsonNode object) {
    return matches(field -> fields.value(field, object));
  }

  @Override
  public String toString() {
    return terms.stream().map(Term::toString).collect(Collectors.joining(","));
  }
}
