package dev.keelson.acceptance.differential.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Rewrites the field errors of a 422, which appear both as causes and in the message. */
final class FieldErrors {
  private static final String INTRODUCTION = " is invalid: ";

  private FieldErrors() {}

  /** Changes each cause, then sorts them and drops repetitions. A message that does not list the causes stays. */
  static Answer rewrite(Answer answer, UnaryOperator<ObjectNode> change) {
    return rewrite(answer, change, _ -> false);
  }

  static Answer without(Answer answer, Predicate<JsonNode> dropped) {
    return rewrite(answer, UnaryOperator.identity(), dropped);
  }

  private static Answer rewrite(Answer answer, UnaryOperator<ObjectNode> change, Predicate<JsonNode> dropped) {
    var message = answer.body().path("message").asText();
    if (answer.causes().isEmpty() || !message.endsWith(INTRODUCTION + listed(answer.causes()))) {
      return answer;
    }
    var body = (ObjectNode) answer.body().deepCopy();
    var causes = (ArrayNode) body.at("/details/causes");
    var introduction = message.substring(0, message.length() - listed(causes).length());
    var changed = causes.valueStream().filter(dropped.negate()).map(cause -> change.apply((ObjectNode) cause))
        .distinct().sorted(Comparator.comparing(FieldErrors::text)).toList();
    causes.removeAll().addAll(changed);
    return answer.with(body.put("message", introduction + listed(causes)));
  }

  /** Keeps of a refusal its code, warnings, reason and details, and of its causes the fields that they name. */
  static Answer withoutWording(Answer answer) {
    if (answer.isSuccess() || !(answer.body().deepCopy() instanceof ObjectNode body)) {
      return answer;
    }
    body.remove("message");
    if (body.at("/details/causes") instanceof ArrayNode causes) {
      var fields = causes.valueStream().map(cause -> cause.path("field").asText()).distinct().sorted().toList();
      fields.forEach(causes.removeAll()::add);
    }
    return answer.with(body);
  }

  static String text(JsonNode cause) {
    return cause.path("field").asText() + ": " + cause.path("message").asText();
  }

  private static String listed(JsonNode causes) {
    var texts = causes.valueStream().map(FieldErrors::text).distinct().toList();
    return texts.size() == 1 ? texts.getFirst() : texts.toString();
  }

  /** {@code Invalid value: {"a":1}: why} becomes {@code Invalid value: why}. */
  static String withoutStruct(String message) {
    int start = message.indexOf(": ") + 2;
    if (!message.startsWith("{", start) && !message.startsWith("[{", start)) {
      return message;
    }
    try (var parser = Json.MAPPER.createParser(message.substring(start))) {
      parser.nextToken();
      parser.skipChildren();
      int end = start + (int) parser.currentLocation().getCharOffset();
      return message.substring(0, start - 2) + message.substring(end);
    } catch (IOException _) {
      return message;
    }
  }
}
