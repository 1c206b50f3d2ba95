package dev.keelson.orchestrator.rules.pod;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.core.v1.ClusterTrustBundleProjectionField;
import dev.keelson.orchestrator.rules.fields.core.v1.ConfigMapProjectionField;
import dev.keelson.orchestrator.rules.fields.core.v1.DownwardAPIProjectionField;
import dev.keelson.orchestrator.rules.fields.core.v1.DownwardAPIVolumeFileField;
import dev.keelson.orchestrator.rules.fields.core.v1.KeyToPathField;
import dev.keelson.orchestrator.rules.fields.core.v1.ProjectedVolumeSourceField;
import dev.keelson.orchestrator.rules.fields.core.v1.SecretProjectionField;
import dev.keelson.orchestrator.rules.fields.core.v1.ServiceAccountTokenProjectionField;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Validates files that volumes create from secrets, config maps, fields of the pod, and tokens. */
final class Projections {
  private static final int MODE_MAX = 0777;
  private static final int TOKEN_SECONDS_MIN = 600;
  private static final long TOKEN_SECONDS_MAX = 1L << 32;
  private static final Set<String> FIELDS =
      Set.of("metadata.name", "metadata.namespace", "metadata.labels", "metadata.annotations", "metadata.uid");

  private Projections() {}

  static void check(ProjectedVolumeSourceField projected) {
    mode(projected.defaultMode());
    if (!projected.legacyRules()) {
      distinctPaths(projected);
    }
    for (var source : projected.sources()) {
      // A source is empty if its feature is off.
      var present = Stream.of(source.secret(), source.configMap(), source.downwardAPI(), source.serviceAccountToken(),
          source.clusterTrustBundle(), source.podCertificate()).filter(FieldValue::present).toList();
      present.forEach(each -> checkSource(each, projected));
      if (present.size() > 1) {
        source.forbidden("may not specify more than 1 volume type per source");
      }
    }
  }

  private static void distinctPaths(ProjectedVolumeSourceField projected) {
    var paths = new HashSet<String>();
    BiConsumer<FieldValue, FieldValue> add = (path, shown) -> {
      if (!path.blank() && !paths.add(path.text())) {
        projected.invalid(shown.text(), "conflicting duplicate paths");
      }
    };
    for (var source : projected.sources()) {
      source.secret().itemsField().forEach(item -> add.accept(item.pathField(), source.secret().name()));
      source.configMap().itemsField().forEach(item -> add.accept(item.pathField(), source.configMap().name()));
      source.downwardAPI().itemsField().forEach(item -> add.accept(item.pathField(), item.pathField()));
    }
  }

  private static void checkSource(FieldValue source, ProjectedVolumeSourceField projected) {
    switch (source) {
      case SecretProjectionField secret -> keys(secret.name(), secret.itemsField());
      case ConfigMapProjectionField map -> keys(map.name(), map.itemsField());
      case DownwardAPIProjectionField downward -> downwardFiles(downward, downward.itemsField());
      case ServiceAccountTokenProjectionField token ->
          token(token, token.pathField().shownAs(projected.pseudoField("path")));
      case ClusterTrustBundleProjectionField bundle -> Values.requiredText(bundle.pathField());
      default -> { } // the server drops podCertificate, whose feature is off
    }
  }

  private static void keys(FieldValue name, ListField<KeyToPathField> items) {
    Values.requiredText(name);
    items.forEach(Projections::keyToPath);
  }

  private static void token(ServiceAccountTokenProjectionField source, FieldValue path) {
    var seconds = source.expirationSeconds();
    if (seconds.number() < TOKEN_SECONDS_MIN) {
      seconds.orZero().invalid("may not specify a duration less than 10 minutes");
    }
    if (seconds.number() > TOKEN_SECONDS_MAX) {
      seconds.invalid("may not specify a duration larger than 2^32 seconds");
    }
    if (path.blank()) {
      path.required("");
    } else if (path.legacyRules()) {
      Paths.descending(path);
    } else {
      Paths.file(path);
    }
  }

  static void keyToPath(KeyToPathField item) {
    Values.requiredText(item.key());
    Values.required(item.pathField(), Paths::file);
    mode(item.mode());
  }

  static void downwardFiles(FieldValue source, ListField<DownwardAPIVolumeFileField> items) {
    items.forEach(item -> downwardFile(item.shownAs(source)));
  }

  private static void downwardFile(DownwardAPIVolumeFileField item) {
    Values.required(item.pathField(), Paths::file);
    var field = item.fieldRef();
    var resource = item.resourceFieldRef();
    if (field.present()) {
      Environment.field(field, FIELDS);
      if (resource.present()) {
        item.invalid("resource", "fieldRef and resourceFieldRef can not be specified simultaneously");
      }
    } else if (resource.present()) {
      Environment.resource(resource, true);
    } else {
      item.required("one of fieldRef and resourceFieldRef is required");
    }
    mode(item.mode());
  }

  static void mode(FieldValue mode) {
    if (mode.present() && (mode.number() < 0 || mode.number() > MODE_MAX)) {
      mode.invalid("must be a number between 0 and 0777 (octal), both inclusive");
    }
  }
}
