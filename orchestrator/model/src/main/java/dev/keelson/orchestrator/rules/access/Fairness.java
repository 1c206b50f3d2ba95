package dev.keelson.orchestrator.rules.access;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates flow schemas and priority levels. */
final class Fairness {
  private static final int PRECEDENCE_MAX = 10_000;
  private static final int QUEUES_MAX = 10_000_000;
  private static final int HASH_BITS = 60;

  private static final String EXEMPT = "exempt";
  private static final Set<String> METHODS = Set.of("ByNamespace", "ByUser");

  private Fairness() {}

  static void flow(FieldValue schema) {
    var spec = schema.at("spec");
    var precedence = spec.at("matchingPrecedence");
    if (precedence.number() < 1) {
      precedence.orZero().invalid("must be greater than or equal to 1");
    } else if (precedence.number() > PRECEDENCE_MAX) {
      precedence.invalid("must not be greater than " + PRECEDENCE_MAX);
    } else if (schema.exact() && precedence.number() == 1 && !schema.at("metadata", "name").is(EXEMPT)) {
      precedence.invalid("only the schema named 'exempt' may have matchingPrecedence 1");
    }
    var method = spec.at("distinguisherMethod");
    if (method.present() && !METHODS.contains(method.at("type").text())) {
      method.at("type").unsupported(schema.exact() ? method.node() : TextNode.valueOf(method.at("type").text()),
          METHODS);
    }
    if (spec.at("priorityLevelConfiguration", "name").blank()) {
      spec.at("priorityLevelConfiguration", "name").required("must reference a priority level");
    } else {
      Values.subdomain(spec.at("priorityLevelConfiguration", "name"));
    }
    if (schema.exact()) {
      spec.at("rules").items().forEach(FlowRules::check);
    }
  }

  static void level(FieldValue level) {
    var spec = level.at("spec");
    var limited = spec.at("limited");
    if (level.exact() && spec.at("type").is("Exempt") != level.at("metadata", "name").is(EXEMPT)) {
      spec.at("type").invalid("must be 'Exempt' if and only if `name` is 'exempt'");
    }
    switch (spec.at("type").text()) {
      case "Exempt" -> {
        if (limited.present()) {
          limited.forbidden("must be nil if the type is not Limited");
        }
        Values.notNegative(spec.at("exempt", "nominalConcurrencyShares"));
        percent(spec.at("exempt", "lendablePercent"));
      }
      case "Limited" -> {
        if (level.exact() && spec.at("exempt").present()) {
          spec.at("exempt").forbidden("must be nil if the type is Limited");
        }
        if (limited.present()) {
          limited(limited);
        } else {
          limited.required("must not be empty when type is Limited");
        }
      }
      default -> spec.at("type").unsupported(Set.of("Exempt", "Limited"));
    }
  }

  private static void percent(FieldValue value) {
    if (value.number() < 0 || value.number() > 100) {
      value.invalid("must be between 0 and 100, inclusive");
    }
  }

  private static double entropyBits(FieldValue queuing) {
    return Math.ceil(Math.log((double) queuing.at("queues").number()) / Math.log(2) * queuing.at("handSize").number());
  }

  private static void limited(FieldValue limited) {
    Values.notNegative(limited.at("nominalConcurrencyShares"));
    percent(limited.at("lendablePercent"));
    var borrowing = limited.at("borrowingLimitPercent");
    if (limited.exact() && borrowing.number() < 0) {
      borrowing.invalid("if specified, must be a non-negative integer");
    } else {
      Values.notNegative(borrowing);
    }
    var response = limited.at("limitResponse");
    var queuing = response.at("queuing");
    if (response.at("type").is("Queue")) {
      if (!queuing.present()) {
        queuing.required("must not be empty if limited is Queue");
        return;
      }
      Values.between(queuing.at("queues"), 1, QUEUES_MAX);
      Values.positive(queuing.at("handSize"));
      if (queuing.at("handSize").number() > queuing.at("queues").number()) {
        queuing.at("handSize").invalid("should not be greater than queues (" + queuing.at("queues").number() + ")");
      } else if (entropyBits(queuing) > HASH_BITS) {
        queuing.at("handSize").invalid("required entropy bits of deckSize " + queuing.at("queues").number()
            + " and handSize " + queuing.at("handSize").number() + " should not be greater than " + HASH_BITS);
      }
      var length = queuing.at("queueLengthLimit");
      if (limited.exact() && length.number() < 1) {
        length.orZero().invalid("must be positive");
      } else {
        Values.positive(length);
      }
    } else if (!response.at("type").is("Reject")) {
      response.at("type").unsupported(Set.of("Queue", "Reject"));
    } else if (queuing.present()) {
      queuing.forbidden("must be nil if limited.limitResponse.type is not Limited");
    }
  }

  static void statusChanged(FieldValue object, FieldValue old) {
    var types = new HashSet<String>();
    for (var condition : object.exact() ? object.at("status", "conditions").items() : List.<FieldValue>of()) {
      Values.requiredText(condition.at("type"));
      if (!types.add(condition.at("type").text())) {
        condition.at("type").duplicate();
      }
    }
  }
}
