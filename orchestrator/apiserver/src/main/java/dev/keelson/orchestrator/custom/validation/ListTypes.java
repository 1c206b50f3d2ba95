package dev.keelson.orchestrator.custom.validation;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.MapField;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.apiextensions.v1.JSONSchemaPropsField;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.HashSet;
import java.util.List;

/** Checks the keywords that say how server-side apply merges the lists and maps of a schema. */
final class ListTypes {
  private static final String LIST_TYPE = JSONSchemaProps.X_KUBERNETES_LIST_TYPE_FIELD;
  private static final String KEYS = JSONSchemaProps.X_KUBERNETES_LIST_MAP_KEYS_FIELD;

  private ListTypes() {}

  static void check(JSONSchemaPropsField schema) {
    checkMarker(schema, schema.xKubernetesMapType(), "object", List.of("atomic", "granular"));
    checkMarker(schema, schema.xKubernetesListType(), "array", List.of("atomic", "set", "map"));
    var type = schema.xKubernetesListType();
    var items = Subschemas.items(schema);
    if (type.is("map")) {
      checkMapList(schema);
    } else if (!schema.xKubernetesListMapKeys().blank() && type.present()) {
      type.invalid("must be map if " + KEYS + " is non-empty");
    } else if (!schema.xKubernetesListMapKeys().blank()) {
      type.required("must be map if " + KEYS + " is non-empty");
    }
    if (type.is("set") && schema.type().is("array")) {
      checkSetItems(items);
    }
    if ((type.is("set") || type.is("map")) && items.nullable().flag()) {
      items.nullable().forbidden("cannot be nullable when " + LIST_TYPE + " is " + type.text());
    }
  }

  private static void checkMarker(JSONSchemaPropsField schema, FieldValue keyword, String type, List<String> values) {
    if (keyword.present()) {
      StructuralCheck.requireType(schema, type, keyword.fieldName() + " is specified");
      if (!values.contains(keyword.text())) {
        keyword.unsupported(values);
      }
    }
  }

  private static void checkSetItems(JSONSchemaPropsField items) {
    var detail = "must be atomic as item of a list with " + LIST_TYPE + "=set";
    var type = items.xKubernetesListType();
    if (items.type().is("array") && type.present() && !type.is("atomic")) {
      type.invalid(detail);
    } else if (items.type().is("object") && !items.xKubernetesMapType().is("atomic")) {
      items.xKubernetesMapType().invalid(type.orEmptyMap().node(), detail);
    }
  }

  private static void checkMapList(JSONSchemaPropsField schema) {
    var items = Subschemas.items(schema);
    var keys = schema.xKubernetesListMapKeys();
    if (keys.blank()) {
      keys.required("must not be empty if " + LIST_TYPE + " is map");
    }
    if (!items.present()) {
      items.required("must have a schema if " + LIST_TYPE + " is map");
    } else if (!items.node().isObject()) {
      items.invalidWithoutValue("must only have a single schema if " + LIST_TYPE + " is map");
    } else if (!items.type().is("object")) {
      items.type().invalid("must be object if parent array's " + LIST_TYPE + " is map");
    } else {
      checkKeyNames(keys, items.properties());
    }
    var required = new HashSet<>(Values.texts(items.required()));
    for (var name : Values.texts(keys)) {
      var key = items.properties().key(name);
      if (key.present() && !required.contains(name) && !key.defaultValue().present()) {
        key.defaultValue()
            .required("this property is in " + KEYS + ", so it must have a default or be a required property");
      }
      if (key.nullable().flag()) {
        key.nullable().forbidden("this property is in " + KEYS + ", so it cannot be nullable");
      }
    }
  }

  private static void checkKeyNames(FieldValue keys, MapField<JSONSchemaPropsField> properties) {
    var names = Values.texts(keys);
    if (!names.stream().allMatch(properties.node()::has)) {
      keys.invalid("entries must all be names of item properties");
    }
    if (new HashSet<>(names).size() < names.size()) {
      keys.invalid("must not contain duplicate entries");
    }
    names.stream().map(name -> properties.key(name).type()).filter(type -> type.is("array") || type.is("object"))
        .forEach(type -> type.invalid("object", "must be a scalar type if parent array's " + LIST_TYPE + " is map"));
  }
}
