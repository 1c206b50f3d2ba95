package dev.keelson.etcdctl.v2.json;

import java.util.List;
import java.util.Map;

/** A JSON value. Accessing it as another type returns the empty value, as Go's decoder does. */
public sealed interface Json {
  /** An object, with its fields in their original order. */
  record Fields(Map<String, Json> fields) implements Json {}

  /** An array. */
  record Items(List<Json> items) implements Json {}

  /** A string. */
  record Text(String text) implements Json {}

  /** A number as it was written. */
  record Digits(String digits) implements Json {}

  record Bool(boolean truth) implements Json {}

  /** Null, and every field that is not there. */
  record Null() implements Json {}

  default boolean isNull() {
    return this instanceof Null;
  }

  default Json field(String name) {
    return this instanceof Fields(var fields) ? fields.getOrDefault(name, new Null()) : new Null();
  }

  default List<Json> items() {
    return this instanceof Items(var items) ? items : List.of();
  }

  default String text() {
    return this instanceof Text(var text) ? text : "";
  }

  default String digits() {
    return this instanceof Digits(var digits) ? digits : "0";
  }

  default boolean truth() {
    return this instanceof Bool(var truth) && truth;
  }

  default List<String> texts() {
    return items().stream().map(Json::text).toList();
  }
}
