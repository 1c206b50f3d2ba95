package dev.keelson.orchestrator.kind;

import dev.keelson.orchestrator.cel.BadExpression;
import dev.keelson.orchestrator.cel.DeviceSelector;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceClassField;
import dev.keelson.orchestrator.rules.fields.resource.v1.DeviceSelectorField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceClaimField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceClaimSpecField;
import dev.keelson.orchestrator.rules.fields.resource.v1.ResourceClaimTemplateField;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimTemplate;
import java.util.ArrayList;
import java.util.List;

/** Compiles the CEL selectors of device classes and claims, unless they are stored already. */
final class DeviceSelectors {
  /** Validation refuses longer expressions and lists, which are not worth compiling. */
  private static final int LENGTH_MAX = 10 << 10;
  private static final int ITEMS_MAX = 32;
  private static final int ALTERNATIVES_MAX = 8;

  private DeviceSelectors() {}

  static List<FieldError> classErrors(DeviceClass deviceClass, DeviceClass old, Release release) {
    var errors = new ArrayList<FieldError>();
    if (!deviceClass.spec().selectors().equals(old.spec().selectors())) {
      check(DeviceClassField.of(FieldValue.of(deviceClass.json(), errors, release)).spec().selectors(),
          old.spec().selectors().stream().map(selector -> selector.cel().expression()).toList());
    }
    return errors;
  }

  static List<FieldError> claimErrors(ResourceClaim claim, ResourceClaim old, Release release) {
    var errors = new ArrayList<FieldError>();
    if (!claim.spec().equals(old.spec())) {
      checkRequests(ResourceClaimField.of(FieldValue.of(claim.json(), errors, release)).spec());
    }
    return errors;
  }

  static List<FieldError> templateErrors(ResourceClaimTemplate template, ResourceClaimTemplate old, Release release) {
    var errors = new ArrayList<FieldError>();
    if (!template.spec().equals(old.spec())) {
      checkRequests(ResourceClaimTemplateField.of(FieldValue.of(template.json(), errors, release)).spec().spec());
    }
    return errors;
  }

  private static void checkRequests(ResourceClaimSpecField spec) {
    spec.devices().requests().stream().limit(ITEMS_MAX).forEach(request -> {
      request.firstAvailable().stream().limit(ALTERNATIVES_MAX).forEach(each -> check(each.selectors(), List.of()));
      check(request.exactly().selectors(), List.of());
    });
  }

  /**
   * Compiles the new selectors only, because stored ones may use libraries of a later release than the emulated one.
   */
  private static void check(ListField<DeviceSelectorField> selectors, List<String> stored) {
    selectors.stream().limit(ITEMS_MAX).filter(selector -> selector.cel().present())
        .map(selector -> selector.cel().expression()).filter(text -> text.text().length() <= LENGTH_MAX)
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
}
