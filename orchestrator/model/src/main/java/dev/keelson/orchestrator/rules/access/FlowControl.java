package dev.keelson.orchestrator.rules.access;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.FlowSchemaField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.LimitedPriorityLevelConfigurationField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.PriorityLevelConfigurationField;
import dev.keelson.orchestrator.rules.fields.flowcontrol.v1.QueuingConfigurationField;
import java.util.HashSet;
import java.util.Set;

/** Validates flow schemas and priority levels. */
final class FlowControl {
  private static final int PRECEDENCE_MAX = 10_000;
  private static final int QUEUES_MAX = 10_000_000;
  private static final int HASH_BITS = 60;

  private static final String EXEMPT = "exempt";
  private static final Set<String> METHODS = Set.of("ByNamespace", "ByUser");

  private FlowControl() {}

  static void flowSchema(FlowSchemaField schema) {
    var spec = schema.spec();
    var precedence = spec.matchingPrecedence();
    if (precedence.number() < 1) {
      precedence.orZero().invalid("must be greater than or equal to 1");
    } else if (precedence.number() > PRECEDENCE_MAX) {
      precedence.invalid("must not be greater than " + PRECEDENCE_MAX);
    } else if (!schema.legacyRules() && precedence.number() == 1 && !schema.metadata().name().is(EXEMPT)) {
      precedence.invalid("only the schema named 'exempt' may have matchingPrecedence 1");
    }
    var method = spec.distinguisherMethod();
    if (method.present() && !METHODS.contains(method.type().text())) {
      method.type().unsupported(method.node(), METHODS);
    }
    if (spec.priorityLevelConfiguration().name().blank()) {
      spec.priorityLevelConfiguration().name().required("must reference a priority level");
    } else {
      Values.subdomain(spec.priorityLevelConfiguration().name());
    }
    if (!schema.legacyRules()) {
      spec.rules().forEach(FlowRules::check);
    }
  }

  static void priorityLevel(PriorityLevelConfigurationField level) {
    var spec = level.spec();
    var limited = spec.limited();
    if (!level.legacyRules() && spec.type().is("Exempt") != level.metadata().name().is(EXEMPT)) {
      spec.type().invalid("must be 'Exempt' if and only if `name` is 'exempt'");
    }
    switch (spec.type().text()) {
      case "Exempt" -> {
        if (limited.present()) {
          limited.forbidden("must be nil if the type is not Limited");
        }
        Values.notNegative(spec.exempt().nominalConcurrencyShares());
        percent(spec.exempt().lendablePercent());
      }
      case "Limited" -> {
        if (!level.legacyRules() && spec.exempt().present()) {
          spec.exempt().forbidden("must be nil if the type is Limited");
        }
        if (limited.present()) {
          limited(limited);
        } else {
          limited.required("must not be empty when type is Limited");
        }
      }
      default -> spec.type().unsupported(Set.of("Exempt", "Limited"));
    }
  }

  private static void percent(FieldValue value) {
    if (value.number() < 0 || value.number() > 100) {
      value.invalid("must be between 0 and 100, inclusive");
    }
  }

  private static double entropyBits(QueuingConfigurationField queuing) {
    return Math.ceil(Math.log((double) queuing.queues().number()) / Math.log(2) * queuing.handSize().number());
  }

  private static void limited(LimitedPriorityLevelConfigurationField limited) {
    Values.notNegative(limited.nominalConcurrencyShares());
    percent(limited.lendablePercent());
    var borrowing = limited.borrowingLimitPercent();
    if (borrowing.number() < 0) {
      borrowing.invalid("if specified, must be a non-negative integer");
    }
    var response = limited.limitResponse();
    var queuing = response.queuing();
    if (response.type().is("Queue")) {
      if (!queuing.present()) {
        queuing.required("must not be empty if limited is Queue");
        return;
      }
      Values.between(queuing.queues(), 1, QUEUES_MAX);
      Values.positive(queuing.handSize());
      if (queuing.handSize().number() > queuing.queues().number()) {
        queuing.handSize().invalid("should not be greater than queues (" + queuing.queues().number() + ")");
      } else if (entropyBits(queuing) > HASH_BITS) {
        queuing.handSize().invalid("required entropy bits of deckSize " + queuing.queues().number()
            + " and handSize " + queuing.handSize().number() + " should not be greater than " + HASH_BITS);
      }
      var length = queuing.queueLengthLimit();
      if (length.number() < 1) {
        length.orZero().invalid("must be positive");
      }
    } else if (!response.type().is("Reject")) {
      response.type().unsupported(Set.of("Queue", "Reject"));
    } else if (queuing.present()) {
      queuing.forbidden("must be nil if limited.limitResponse.type is not Limited");
    }
  }

  /** The statuses of both kinds have the same fields. */
  static void validateStatus(FieldValue object, FieldValue old) {
    if (object.legacyRules()) {
      return;
    }
    var types = new HashSet<String>();
    for (var condition : FlowSchemaField.of(object).status().conditions()) {
      Values.requiredText(condition.type());
      if (!types.add(condition.type().text())) {
        condition.type().duplicate();
      }
    }
  }
}
