package dev.keelson.orchestrator.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.rules.access.AccessRules;
import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.MetadataRule;
import dev.keelson.orchestrator.rules.fields.core.v1.PodField;
import dev.keelson.orchestrator.rules.meta.Metadata;
import dev.keelson.orchestrator.rules.network.StrictAddresses;
import dev.keelson.orchestrator.rules.pod.PodChanges;
import dev.keelson.orchestrator.rules.pod.PodResizes;
import dev.keelson.orchestrator.rules.pod.Pods;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.value.NameRule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Function;

/**
 * Validates an object by the rules of its kind and those for all kinds. Returns the errors for {@link
 * dev.keelson.orchestrator.status.Refusals#invalid}, or none.
 */
public final class Rules {
  private final Release release;
  private final boolean legacyRules;

  private Rules(Release release, boolean legacyRules) {
    this.release = release;
    this.legacyRules = legacyRules;
  }

  public static Rules of(Release release) {
    return new Rules(release, false);
  }

  /** Returns rules that accept what Keelson 0.0.2 accepted. See {@link FieldValue#legacyRules}. */
  public Rules withLegacyRules() {
    return new Rules(release, true);
  }

  /** Validates a new object, after name generation and defaulting. */
  public <F extends FieldValue> List<FieldError> validateCreate(KindRules<F> rules, boolean namespaced,
      ObjectNode object) {
    var errors = new ArrayList<FieldError>();
    var value = rules.cursor().apply(value(object, errors));
    if (rules.has(MetadataRule.CHECKED_LAST)) {
      rules.check().on(value);
    }
    if (errors.isEmpty()) {
      var names = !value.legacyRules() && rules.has(MetadataRule.HOST_NAME) ? NameRule.LABEL : nameRule(rules);
      Metadata.validateCreate(Metadata.of(value), names, namespaced);
      checkFinalizers(rules, value);
    }
    if (!rules.has(MetadataRule.CHECKED_LAST)) {
      rules.check().on(value);
    }
    if (rules.has(MetadataRule.NAME_CHECKED_LAST) && !errors.stream().allMatch(Rules::isInvalidName)) {
      errors.removeIf(Rules::isInvalidName);
    }
    return errors;
  }

  private void checkChangedPrefix(KindRules<?> rules, FieldValue now, FieldValue before) {
    var prefix = Metadata.of(now).generateName();
    if (!now.legacyRules() && !prefix.blank() && !prefix.sameAs(Metadata.of(before).generateName())
        && rules.has(MetadataRule.PREFIX_RECHECKED)) {
      prefix.invalid(nameRule(rules).prefixProblems(prefix.text()));
    }
  }

  private static boolean isInvalidName(FieldError error) {
    return error.path().matches("metadata\\.(name|generateName)") && error.reason().equals("FieldValueInvalid");
  }

  public <F extends FieldValue> List<FieldError> validateUpdate(KindRules<F> rules, ObjectNode object, ObjectNode old) {
    return ratchetedErrors(rules.cursor(), object, old, (now, before) -> {
      checkFinalizers(rules, now);
      checkChangedPrefix(rules, now, before);
      rules.change().on(now, before);
    });
  }

  /** Validates a status update. All other fields have been copied from the old object. */
  public <F extends FieldValue> List<FieldError> validateStatus(KindRules<F> rules, ObjectNode object, ObjectNode old) {
    return ratchetedErrors(rules.cursor(), object, old, (now, before) -> {
      if (!now.legacyRules() && !rules.has(MetadataRule.STATUS_IGNORES_FINALIZERS)) {
        checkFinalizers(rules, now);
      }
      if (rules.has(MetadataRule.STATUS_RECHECKS_PREFIX)) {
        checkChangedPrefix(rules, now, before);
      }
      rules.status().on(now, before);
    });
  }

  /** Validates an update of the {@code ephemeralcontainers} subresource. */
  public List<FieldError> validateEphemeralContainers(ObjectNode pod, ObjectNode old) {
    // Not ratcheted: a mirror pod has the same error when nothing changes.
    var errors = new ArrayList<FieldError>();
    PodChanges.checkEphemeralAllowed(PodField.of(value(old, errors)));
    return errors.isEmpty() ? ratchetedErrors(PodField::of, pod, old, PodChanges::validateEphemeralUpdate) : errors;
  }

  /** Validates an update of the {@code validateResize} subresource. */
  public List<FieldError> validateResize(ObjectNode pod, ObjectNode old) {
    // Only the spec's rules are ratcheted: a pod that cannot be resized has the same error when nothing changes.
    var errors = new ArrayList<FieldError>();
    var value = PodField.of(value(pod, errors));
    var before = PodField.of(value(old, new ArrayList<>()));
    PodResizes.checkResizable(value, before);
    if (errors.isEmpty()) {
      errors.addAll(ratchetedErrors(PodField::of, pod, old, (now, _) -> Pods.common(now)));
      PodResizes.check(value, before);
    }
    return errors;
  }

  /** Validates an update of a CertificateSigningRequest's {@code validateApproval} subresource. */
  public List<FieldError> validateApproval(ObjectNode request, ObjectNode old) {
    return validateStatus(AccessRules.APPROVAL, request, old);
  }

  /**
   * Validates the spelling of IP addresses and CIDRs, in any built-in kind.
   *
   * @param subresource empty for the object itself
   * @param old missing at creation
   */
  public List<FieldError> validateAddresses(String kind, String subresource, JsonNode object, JsonNode old) {
    var errors = new ArrayList<FieldError>();
    var value = value(object, errors);
    switch (subresource) {
      case "" -> StrictAddresses.check(kind, value, value.with(old));
      case "status" -> StrictAddresses.checkStatus(kind, value, value.with(old));
      default -> { }
    }
    return errors;
  }

  private NameRule nameRule(KindRules<?> rules) {
    return switch (rules.names()) {
      case OLD_LABEL -> release.has(Feature.RELAXED_SERVICE_NAME_VALIDATION) ? NameRule.LABEL : NameRule.OLD_LABEL;
      case ADDRESS -> release.atLeast(Release.V1_33) ? NameRule.STRICT_ADDRESS : NameRule.ADDRESS;
      default -> rules.names();
    };
  }

  private static void checkFinalizers(KindRules<?> rules, FieldValue object) {
    if (!rules.has(MetadataRule.ANY_FINALIZERS)) {
      Metadata.qualifiedFinalizers(Metadata.of(object));
    }
  }

  /**
   * Returns an update's errors without those that the stored object already has (ratcheting). Error paths change when
   * list items move, so an invalid stored object also accepts any update that the legacy rules accept.
   */
  private <F extends FieldValue> List<FieldError> ratchetedErrors(
      Function<FieldValue, F> cursor, ObjectNode object, ObjectNode old, Change<F> change) {
    var errors = errors(cursor, object, old, change);
    if (errors.isEmpty()) {
      return errors;
    }
    var stored = new HashSet<>(errors(cursor, old, old, change));
    if (!stored.isEmpty() && withLegacyRules().errors(cursor, object, old, change).isEmpty()) {
      return List.of();
    }
    // A full list may hide new errors behind the old ones.
    if (errors.size() < FieldError.REPORTED_MAX) {
      errors.removeAll(stored);
    }
    return errors;
  }

  private FieldValue value(JsonNode object, List<FieldError> errors) {
    var value = FieldValue.of(object, errors, release);
    return legacyRules ? value.withLegacyRules() : value;
  }

  private <F extends FieldValue> List<FieldError> errors(
      Function<FieldValue, F> cursor, ObjectNode object, ObjectNode old, Change<F> change) {
    var errors = new ArrayList<FieldError>();
    var value = cursor.apply(value(object, errors));
    var before = cursor.apply(value(old, new ArrayList<>()));
    Metadata.validateUpdate(Metadata.of(value), Metadata.of(before));
    change.on(value, before);
    return errors;
  }
}
