package dev.keelson.orchestrator.custom.validation;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.HashSet;
import java.util.List;

/** Checks the keywords that say how server-side apply merges the lists and maps of a schema. */
final class ListTypes {
  private static final String MAP_TYPE = "x-kubernetes-map-type";
  private static final String LIST_TYPE = "x-kubernetes-list-type";
  private static final String KEYS = "x-kubernetes-list-map-keys";

  private ListTypes() {}

  static void check(FieldValue schema) {
    marker(schema, MAP_TYPE, "object", List.of("atomic", "granular"));
    marker(schema, LIST_TYPE, "array", List.of("atomic", "set", "map"));
    var type = schema.at(LIST_TYPE);
    var items = schema.at("items");
    if (type.is("map")) {
      map(schema);
    } else if (!schema.at(KEYS).blank() && type.present()) {
      type.invalid("must be map if " + KEYS + " is non-empty");
    } else if (!schema.at(KEYS).blank()) {
      type.required("must be map if " + KEYS + " is non-empty");
    }
    if (type.is("set") && schema.at("type").is("array")) {
      setItems(items);
    }
    if ((type.is("set") || type.is("map")) && items.at("nullable").flag()) {
      items.at("nullable").forbidden("cannot be nullable when " + LIST_TYPE + " is " + type.text());
    }
  }

  private static void marker(FieldValue schema, String keyword, String type, List<String> values) {
    if (schema.at(keyword).present()) {
      Structure.requireType(schema, type, keyword + " is specified");
      if (!values.contains(schema.at(keyword).text())) {
        schema.at(keyword).unsupported(values);
      }
    }
  }

  private static void setItems(FieldValue items) {
    var detail = "must be atomic as item of a list with " + LIST_TYPE + "=set";
    var type = items.at(LIST_TYPE);
    if (items.at("type").is("array") && type.present() && !type.is("atomic")) {
      type.invalid(detail);
    } else if (items.at("type").is("object") && !items.at(MAP_TYPE).is("atomic")) {
      items.at(MAP_TYPE).invalid(type.orEmptyMap().node(), detail);
    }
  }

  private static void map(FieldValue schema) {
    var items = schema.at("items");
    var keys = schema.at(KEYS);
    if (keys.blank()) {
      keys.required("must not be empty if " + LIST_TYPE + " is map");
    }
    if (!items.present()) {
      items.required("must have a schema if " + LIST_TYPE + " is map");
    } else if (!items.node().isObject()) {
      items.invalidWhole("must only have a single schema if " + LIST_TYPE + " is map");
    } else if (!items.at("type").is("object")) {
      items.at("type").invalid("must be object if parent array's " + LIST_TYPE + " is map");
    } else {
      keyNames(keys, items.at("properties"));
    }
    var required = new HashSet<>(Values.texts(items.at("required")));
    for (var name : Values.texts(keys)) {
      var key = items.at("properties").key(name);
      if (key.present() && !required.contains(name) && !key.at("default").present()) {
        key.at("default")
            .required("this property is in " + KEYS + ", so it must have a default or be a required property");
      }
      if (key.at("nullable").flag()) {
        key.at("nullable").forbidden("this property is in " + KEYS + ", so it cannot be nullable");
      }
    }
  }

  private static void keyNames(FieldValue keys, FieldValue properties) {
    var names = Values.texts(keys);
    if (!names.stream().allMatch(properties.node()::has)) {
      keys.invalid("entries must all be names of item properties");
    }
    if (new HashSet<>(names).size() < names.size()) {
      keys.invalid("must not contain duplicate entries");
    }
    names.stream().map(name -> properties.key(name).at("type")).filter(type -> type.is("array") || type.is("object"))
        .forEach(type -> type.invalid("object", "must be a scalar type if parent array's " + LIST_TYPE + " is map"));
  }
}
