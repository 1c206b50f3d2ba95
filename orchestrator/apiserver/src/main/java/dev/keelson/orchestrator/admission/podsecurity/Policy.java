package dev.keelson.orchestrator.admission.podsecurity;

import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.view.MapView;
import java.util.ArrayList;
import java.util.List;

/**
 * The levels that a namespace's labels select for enforcing, auditing and warning.
 *
 * @param errors one for each label with an invalid value
 */
record Policy(LevelVersion enforce, LevelVersion audit, LevelVersion warn, List<FieldError> errors) {
  static final String PREFIX = "pod-security.kubernetes.io/";

  static Policy of(Namespace namespace) {
    var labels = namespace.metadata().labels();
    var errors = new ArrayList<FieldError>();
    // As in Kubernetes, an invalid level means restricted for enforce, and privileged for audit and warn.
    var enforce = read(labels, "enforce", Level.RESTRICTED, errors);
    var audit = read(labels, "audit", Level.PRIVILEGED, errors);
    var warn = read(labels, "warn", Level.PRIVILEGED, errors);
    boolean enforces = Level.of(labels.getOrZero(PREFIX + "enforce")).isPresent();
    if (enforces && !labels.containsKey(PREFIX + "warn") && enforce.level().compareTo(warn.level()) > 0) {
      warn = labels.containsKey(PREFIX + "warn-version") ? warn.with(enforce.level()) : enforce;
    }
    return new Policy(enforce, audit, warn, List.copyOf(errors));
  }

  boolean allowsAll() {
    return errors.isEmpty() && enforce.level() == Level.PRIVILEGED && warn.level() == Level.PRIVILEGED;
  }

  private static LevelVersion read(MapView<String> labels, String mode, Level otherwise, List<FieldError> errors) {
    var standard = LevelVersion.NONE;
    if (labels.containsKey(PREFIX + mode)) {
      var text = labels.getOrZero(PREFIX + mode);
      var level = Level.of(text);
      if (level.isEmpty()) {
        errors.add(error(mode, text, Level.EXPECTED));
      }
      standard = standard.with(level.orElse(otherwise));
    }
    var versionLabel = mode + "-version";
    if (labels.containsKey(PREFIX + versionLabel)) {
      var text = labels.getOrZero(PREFIX + versionLabel);
      var minor = LevelVersion.version(text);
      if (minor.isEmpty()) {
        errors.add(error(versionLabel, text, LevelVersion.EXPECTED));
      }
      standard = standard.with(minor.orElse(LevelVersion.LATEST));
    }
    return standard;
  }

  private static FieldError error(String label, String value, String expected) {
    return FieldError.invalid("metadata.labels[" + PREFIX + label + "]", value, expected);
  }
}
