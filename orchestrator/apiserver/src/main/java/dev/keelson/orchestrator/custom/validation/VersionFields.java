package dev.keelson.orchestrator.custom.validation;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.CustomResourceDefinitionVersionField;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.JSONSchemaPropsField;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks the fields of a CustomResourceDefinition's version that point into its objects. */
final class VersionFields {
  private static final List<String> COLUMN_TYPES = List.of("boolean", "date", "integer", "number", "string");
  private static final List<String> COLUMN_FORMATS =
      List.of("byte", "date", "date-time", "double", "float", "int32", "int64", "password");
  private static final Set<String> SELECTABLE_TYPES = Set.of("string", "boolean", "integer");
  private static final int SELECTABLE_MAX = 8;

  private VersionFields() {}

  static void checkScale(CustomResourceDefinitionVersionField version) {
    var scale = version.subresources().scale();
    if (!scale.present()) {
      return;
    }
    requirePathUnder(".spec", scale.specReplicasPath());
    requirePathUnder(".status", scale.statusReplicasPath());
    var selector = scale.labelSelectorPath();
    if (!selector.blank() && checkPath(selector)
        && !selector.text().startsWith(".spec.") && !selector.text().startsWith(".status.")) {
      selector.invalid("should be a json path under either .spec or .status");
    }
  }

  private static void requirePathUnder(String parent, FieldValue path) {
    if (checkPath(path) && !path.text().startsWith(parent + ".")) {
      path.invalid("should be a json path under " + parent);
    }
  }

  /** Whether the value starts like a JSON path. Records a validation error if it does not. */
  private static boolean checkPath(FieldValue path) {
    if (path.blank()) {
      path.required("");
    } else if (!path.text().startsWith(".")) {
      path.invalid("must be a simple json path starting with .");
    }
    return path.text().startsWith(".");
  }

  static void checkColumns(CustomResourceDefinitionVersionField version) {
    for (var column : version.additionalPrinterColumns()) {
      Values.requiredText(column.name());
      var type = column.type();
      if (type.blank()) {
        type.required(oneOf(COLUMN_TYPES));
      } else if (!COLUMN_TYPES.contains(type.text())) {
        type.invalid(oneOf(COLUMN_TYPES));
      }
      if (!column.format().blank() && !COLUMN_FORMATS.contains(column.format().text())) {
        column.format().invalid(oneOf(COLUMN_FORMATS));
      }
      checkPath(column.pseudoField("JSONPath").with(column.jsonPath().node()));
    }
  }

  private static String oneOf(List<String> values) {
    return "must be one of " + String.join(",", values);
  }

  static void checkSelectable(CustomResourceDefinitionVersionField version) {
    var fields = version.selectableFields();
    var schema = version.schema().openAPIV3Schema();
    if (fields.blank()) {
      return;
    }
    if (!schema.present()) {
      fields.invalid("", version.path().equals("spec") ? "may only be set when validations.schema is included"
          : "may only be set when `version.schema.openAPIV3Schema` is not included");
      return;
    }
    Keywords.checkSupported(schema);
    var seen = new HashSet<String>();
    for (var field : fields) {
      var path = field.jsonPath();
      if (checkSelectablePath(path, schema) && !seen.add(path.text())) {
        path.duplicate();
      }
    }
    if (seen.size() > SELECTABLE_MAX) {
      fields.tooMany(SELECTABLE_MAX);
    }
  }

  /** Returns whether the field exists; whatever is wrong with it is reported. */
  private static boolean checkSelectablePath(FieldValue path, JSONSchemaPropsField schema) {
    if (path.blank()) {
      path.required("");
      return false;
    }
    try {
      var type = FieldPaths.resolve(path.text(), schema.view(), false).type();
      if ((path.text() + ".").startsWith(".metadata.")) {
        path.invalid("must not point to fields in metadata");
      }
      if (!SELECTABLE_TYPES.contains(type)) {
        path.invalid("must point to a field of type string, boolean or integer. Enum string fields and strings with"
            + " formats are allowed.");
      }
      return true;
    } catch (InvalidValue wrong) {
      path.invalid("is an invalid path: " + wrong.getMessage());
      return false;
    }
  }
}
