package dev.keelson.orchestrator.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.OptionalType;
import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import dev.keelson.orchestrator.value.Labels;
import dev.keelson.orchestrator.value.NameRule;
import dev.keelson.orchestrator.value.Names;
import dev.keelson.orchestrator.value.Url;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Functions for named formats (apiserver's cel/library/format). */
final class FormatFunctions {
  private static final CelType FORMAT = OpaqueType.create("kubernetes.NamedFormat");
  private static final ValueType<Format> SELF = new ValueType<>(FORMAT, Format.class);
  private static final ValueType<String> TEXT = new ValueType<>(SimpleType.STRING, String.class);
  private static final String UUID = "(?i)^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$";
  private static final String WITH_SECONDS = ".{11}\\d\\d:\\d\\d:.*";

  /** Validates a string, and returns no problems if it has the format. */
  @FunctionalInterface
  interface Format {
    List<String> problems(String text);
  }

  private FormatFunctions() {}

  private static Map<String, Format> formats() {
    var formats = new LinkedHashMap<String, Format>();
    formats.put("dns1123Label", Names::labelErrors);
    formats.put("dns1123Subdomain", Names::subdomainErrors);
    formats.put("dns1035Label", Names::dns1035LabelErrors);
    formats.put("dns1123LabelPrefix", NameRule.LABEL::prefixProblems);
    formats.put("dns1123SubdomainPrefix", NameRule.SUBDOMAIN::prefixProblems);
    formats.put("dns1035LabelPrefix", NameRule.OLD_LABEL::prefixProblems);
    formats.put("qualifiedName", Labels::keyErrors);
    formats.put("labelValue", Labels::valueErrors);
    formats.put("uri", Url::problems);
    formats.put("uuid", text -> text.matches(UUID) ? List.of() : List.of("does not match the UUID format"));
    formats.put("byte", text -> text.isEmpty() || text.length() % 4 != 0
        ? List.of("invalid base64") : parseErrors(text, "invalid base64", Base64.getDecoder()::decode));
    formats.put("date", text -> parseErrors(text, "invalid date", LocalDate::parse));
    formats.put("datetime", text -> text.matches(WITH_SECONDS)
        ? parseErrors(text, "invalid datetime", OffsetDateTime::parse) : List.of("invalid datetime"));
    return formats;
  }

  private static List<String> parseErrors(String text, String problem, Consumer<String> parser) {
    try {
      parser.accept(text);
      return List.of();
    } catch (RuntimeException e) {
      return List.of(problem);
    }
  }

  static void add(Functions functions) {
    var formats = formats();
    formats.forEach((name, format) -> functions.constant("format." + name, FORMAT, format));
    functions
        .global("format.named", OptionalType.create(FORMAT), TEXT, name -> Optional.ofNullable(formats.get(name)))
        .member("validate", OptionalType.create(ListType.create(SimpleType.STRING)), SELF, TEXT,
            (format, text) -> Optional.of(format.problems(text)).filter(problems -> !problems.isEmpty()));
  }
}
