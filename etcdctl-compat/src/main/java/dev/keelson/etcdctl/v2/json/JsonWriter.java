package dev.keelson.etcdctl.v2.json;

import dev.keelson.base.JsonEscapes;
import java.util.List;

/** Writes JSON like Go's encoder: no blanks, and HTML characters escaped. */
public final class JsonWriter {
  private final StringBuilder json = new StringBuilder();

  /** Begins an object or an array. */
  public JsonWriter open(char bracket) {
    json.append(bracket);
    return this;
  }

  public JsonWriter close(char bracket) {
    json.append(bracket);
    return this;
  }

  /** Begins a field, after a comma when it is not the first. */
  public JsonWriter name(String name) {
    comma();
    string(name);
    json.append(':');
    return this;
  }

  public JsonWriter comma() {
    var last = json.isEmpty() ? '{' : json.charAt(json.length() - 1);
    if (last != '{' && last != '[') {
      json.append(',');
    }
    return this;
  }

  public JsonWriter raw(String value) {
    json.append(value);
    return this;
  }

  public JsonWriter strings(List<String> values) {
    json.append('[');
    for (int i = 0; i < values.size(); i++) {
      json.append(i == 0 ? "" : ",");
      string(values.get(i));
    }
    json.append(']');
    return this;
  }

  public JsonWriter string(String value) {
    JsonEscapes.ETCD.quote(value, json);
    return this;
  }

  @Override
  public String toString() {
    return json.toString();
  }
}
