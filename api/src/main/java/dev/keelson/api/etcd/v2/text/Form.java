package dev.keelson.api.etcd.v2.text;

import dev.keelson.serving.http.FormPairs;
import dev.keelson.serving.http.HttpCall;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request as Go's {@code ParseForm} collects them: the body's before the query's, and the first
 * value of each. Names and values are bytes.
 *
 * @param fault the first parse error; the valid parameters are still present
 */
public record Form(List<FormPairs.Pair> pairs, Optional<String> fault) {
  public static final Form NONE = new Form(List.of(), Optional.empty());

  private static final String URL_ENCODED = "application/x-www-form-urlencoded";

  /** Go's size limit for a form body. */
  public static final int BODY_BYTES_MAX = 10 << 20;

  private static final Set<String> WITH_BODY = Set.of("PUT", "POST", "PATCH");
  private static final Set<String> TRUE = Set.of("1", "t", "T", "TRUE", "true", "True");
  private static final Set<String> FALSE = Set.of("0", "f", "F", "FALSE", "false", "False");

  public Form {
    pairs = List.copyOf(pairs);
  }

  public static Form of(HttpCall call) {
    Form query = call.rawQuery().isEmpty() ? NONE : form(FormPairs.parse(call.rawQuery()));
    return call.body().length > 0 && WITH_BODY.contains(call.method()) ? body(call).and(query) : query;
  }

  private static Form form(FormPairs parsed) {
    return new Form(parsed.pairs(), parsed.fault());
  }

  private static Form body(HttpCall call) {
    var type = MediaType.parse(call.header("content-type").orElse("application/octet-stream"));
    if (!type.name().equals(URL_ENCODED)) {
      return new Form(List.of(), type.fault());
    }
    if (call.body().length > BODY_BYTES_MAX) {
      return new Form(List.of(), Optional.of("http: POST too large"));
    }
    var parsed = FormPairs.parse(new String(call.body(), StandardCharsets.ISO_8859_1));
    return new Form(parsed.pairs(), type.fault().or(parsed::fault));
  }

  private Form and(Form query) {
    if (query.isEmpty()) {
      return this;
    }
    var all = new ArrayList<FormPairs.Pair>(pairs);
    all.addAll(query.pairs);
    return new Form(all, fault.or(query::fault));
  }

  /** Whether there are neither parameters nor a parse error. */
  public boolean isEmpty() {
    return pairs.isEmpty() && fault.isEmpty();
  }

  public boolean has(String name) {
    return find(name) != null;
  }

  /** Returns the first value, or an empty string if it is absent. */
  public String text(String name) {
    String found = find(name);
    return found == null ? "" : found;
  }

  /** Searches linearly, because most requests have at most one parameter. */
  private @Nullable String find(String name) {
    for (int at = 0; at < pairs.size(); at++) {
      if (pairs.get(at).name().equals(name)) {
        return pairs.get(at).value();
      }
    }
    return null;
  }

  public byte[] octets(String name) {
    return text(name).getBytes(StandardCharsets.ISO_8859_1);
  }

  /** Parses a value like Go's {@code strconv.ParseBool}. Returns empty if it is invalid. */
  public Optional<Boolean> bool(String name) {
    return TRUE.contains(text(name)) ? Optional.of(true)
        : FALSE.contains(text(name)) ? Optional.of(false) : Optional.empty();
  }

  /** Parses a value like Go's {@code strconv.ParseUint} with 64 bits. Returns empty if it is invalid. */
  public Optional<Long> unsigned(String name) {
    var text = text(name);
    if (text.isEmpty() || !text.chars().allMatch(next -> next >= '0' && next <= '9')) {
      return Optional.empty();
    }
    try {
      return Optional.of(Long.parseUnsignedLong(text));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }
}
