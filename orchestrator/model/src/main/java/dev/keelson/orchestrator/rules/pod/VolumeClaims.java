package dev.keelson.orchestrator.rules.pod;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeClaimField;
import dev.keelson.orchestrator.rules.fields.core.v1.PersistentVolumeClaimSpecField;
import dev.keelson.orchestrator.rules.fields.core.v1.TypedLocalObjectReferenceField;
import dev.keelson.orchestrator.rules.meta.LabelSelectors;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Validates the spec of a PersistentVolumeClaim, or of the template for one. */
public final class VolumeClaims {
  public static final Set<String> VOLUME_MODES = Set.of("Block", "Filesystem");

  private static final String READ_WRITE_ONCE_POD = "ReadWriteOncePod";
  private static final Set<String> MODES = Set.of("ReadOnlyMany", "ReadWriteMany", "ReadWriteOnce",
      READ_WRITE_ONCE_POD);

  private VolumeClaims() {}

  public static void check(PersistentVolumeClaimField claim) {
    spec(claim.spec(), !claim.legacyRules());
  }

  /** Checks the API groups of the data sources only if {@code checksGroups} is set. */
  public static void spec(PersistentVolumeClaimSpecField spec, boolean checksGroups) {
    if (spec.accessModes().blank()) {
      spec.accessModes().required("at least 1 access mode is required");
    }
    LabelSelectors.check(spec.selector());
    modes(spec.accessModes());
    var requests = spec.resources().requests().shownAs(spec.resources());
    if (requests.key("storage").present()) {
      Amounts.positive(requests.key("storage"));
    } else {
      requests.key("storage").required("");
    }
    className(spec.storageClassName());
    Values.supportedIfPresent(spec.volumeMode(), VOLUME_MODES);
    source(spec, checksGroups);
    className(spec.volumeAttributesClassName());
  }

  private static void className(FieldValue name) {
    if (!name.blank()) {
      Values.subdomain(name);
    }
  }

  public static void modes(ListField<FieldValue> modes) {
    modes.forEach(mode -> {
      if (!MODES.contains(mode.text())) {
        modes.with(mode.node()).unsupported(MODES);
      }
    });
    var known = Values.texts(modes).stream().filter(MODES::contains).distinct().toList();
    if (known.size() > 1 && known.contains(READ_WRITE_ONCE_POD)) {
      modes.forbidden("may not use ReadWriteOncePod with other access modes");
    }
  }

  private static void source(PersistentVolumeClaimSpecField spec, boolean checksGroups) {
    for (var source : List.of(spec.dataSource(), TypedLocalObjectReferenceField.of(spec.dataSourceRef()))) {
      if (source.present()) {
        Values.requiredText(source.name());
        Values.requiredText(source.kind());
        if (source.apiGroup().blank() && !source.kind().is("PersistentVolumeClaim")) {
          source.invalid(source.kind().text(), "must be 'PersistentVolumeClaim' when referencing the default apiGroup");
        } else if (checksGroups && !source.apiGroup().blank()) {
          Values.subdomain(source.apiGroup());
        }
      }
    }
    var source = spec.dataSource();
    var reference = spec.dataSourceRef();
    if (!spec.legacyRules() && source.present() && reference.present() && reference.namespace().blank()
        && !Stream.of(source.apiGroup(), source.kind(), source.name()).allMatch(field ->
            field.is(field.in(reference).text()) && field.present() == field.in(reference).present())) {
      spec.invalid(JsonNodeFactory.instance.objectNode(), "must match dataSourceRef");
    }
    if (!spec.legacyRules() && !reference.namespace().blank()) {
      Values.label(reference.namespace());
      if (source.present()) {
        spec.invalid(JsonNodeFactory.instance.objectNode(),
            "may not be specified when dataSourceRef.namespace is specified");
      }
    }
  }
}
