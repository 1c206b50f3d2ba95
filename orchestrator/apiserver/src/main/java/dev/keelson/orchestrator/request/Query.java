package dev.keelson.orchestrator.request;

import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.serving.http.HttpCall;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Typed query parameters. If a parameter is repeated, the first value counts. */
public final class Query {
  private final Map<String, List<String>> parameters;

  private Query(Map<String, List<String>> parameters) {
    this.parameters = parameters;
  }

  public static Query of(HttpCall call) {
    return new Query(call.query());
  }

  /** Returns the value, or "" if the parameter is absent. */
  public String text(String name) {
    var values = parameters.getOrDefault(name, List.of());
    return values.isEmpty() ? "" : values.getFirst();
  }

  public List<String> all(String name) {
    return parameters.getOrDefault(name, List.of());
  }

  public boolean has(String name) {
    return parameters.containsKey(name);
  }

  /** Reads a boolean like apimachinery: a parameter that is present is true, unless it is "false" or "0". */
  public boolean flag(String name) {
    if (!has(name)) {
      return false;
    }
    return !text(name).equals("0") && !text(name).equalsIgnoreCase("false");
  }

  /** Returns the number, or empty if it is absent. Throws a refusal (400) with Go's message if it is malformed. */
  public Optional<Long> number(String name) {
    var text = text(name);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(Long.parseLong(text));
    } catch (NumberFormatException _) {
      throw Refusals.badRequest("strconv.ParseInt: parsing \"%s\": invalid syntax".formatted(text));
    }
  }
}
