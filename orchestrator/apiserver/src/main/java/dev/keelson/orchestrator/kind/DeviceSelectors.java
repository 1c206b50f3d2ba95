package dev.keelson.orchestrator.kind;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.DeviceSelector;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.status.FieldError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Compiles the CEL selectors of device classes and claims, unless they are stored already. */
final class DeviceSelectors {
  /** Validation refuses longer expressions and lists, which are not worth compiling. */
  private static final int LENGTH_MAX = 10 << 10;
  private static final int ITEMS_MAX = 32;
  private static final int ALTERNATIVES_MAX = 8;

  private DeviceSelectors() {}

  static List<FieldError> ofClass(JsonNode deviceClass, JsonNode old, Release release) {
    var errors = new ArrayList<FieldError>();
    if (!deviceClass.at("/spec/selectors").equals(old.at("/spec/selectors"))) {
      check(FieldValue.of(deviceClass, errors, release).at("spec"), old.findValuesAsText("expression"));
    }
    return errors;
  }

  static List<FieldError> ofClaim(JsonNode claim, JsonNode old, Release release) {
    return ofRequests(claim, old, release, object -> object.at("spec"));
  }

  static List<FieldError> ofTemplate(JsonNode template, JsonNode old, Release release) {
    return ofRequests(template, old, release, object -> object.at("spec", "spec"));
  }

  private static List<FieldError> ofRequests(
      JsonNode object, JsonNode old, Release release, UnaryOperator<FieldValue> spec) {
    var errors = new ArrayList<FieldError>();
    if (!object.path("spec").equals(old.path("spec"))) {
      first(ITEMS_MAX, spec.apply(FieldValue.of(object, errors, release)).at("devices", "requests")).forEach(each -> {
        first(ALTERNATIVES_MAX, each.at("firstAvailable")).forEach(alternative -> check(alternative, List.of()));
        check(each.at("exactly"), List.of());
      });
    }
    return errors;
  }

  /** Stored expressions may use libraries of a later release than the emulated one. */
  private static void check(FieldValue owner, List<String> stored) {
    first(ITEMS_MAX, owner.at("selectors")).filter(selector -> selector.at("cel").present())
        .map(selector -> selector.at("cel", "expression")).filter(text -> text.text().length() <= LENGTH_MAX)
        .filter(text -> !stored.contains(text.text())).forEach(DeviceSelectors::compile);
  }

  private static void compile(FieldValue expression) {
    try {
      if (DeviceSelector.check(expression.text(), expression.release()) > DeviceSelector.COST_MAX) {
        expression.forbidden("too complex, exceeds cost limit");
      }
    } catch (BadExpression wrong) {
      expression.invalid(wrong.text());
    }
  }

  private static Stream<FieldValue> first(int count, FieldValue list) {
    return list.items().stream().limit(count);
  }
}
