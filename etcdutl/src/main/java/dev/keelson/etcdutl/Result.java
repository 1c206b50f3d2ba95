package dev.keelson.etcdutl;

import dev.keelson.etcdctl.terminal.ExitCode;
import dev.keelson.etcdctl.terminal.Failure;
import dev.keelson.etcdctl.terminal.Output;
import dev.keelson.etcdctl.v3.report.Table;
import java.util.List;
import java.util.stream.Collectors;

/** The result of a command, in the formats of {@code --write-out}. */
record Result(List<Value> values) {
  /**
   * One value of a result.
   *
   * @param title its column title
   * @param field its name in the fields format
   * @param key its name in JSON
   * @param shown the value as text
   * @param json the value as JSON
   */
  record Value(String title, String field, String key, String shown, String json) {
    static Value number(String title, String field, String key, long value) {
      return new Value(title, field, key, Long.toString(value), Long.toString(value));
    }
  }

  Result {
    values = List.copyOf(values);
  }

  void print(String format, Output out) {
    List<String> row = values.stream().map(Value::shown).toList();
    switch (format) {
      case "simple" -> out.println(String.join(", ", row));
      case "table" -> new Table(values.stream().map(Value::title).toList(), List.of(row)).print(out);
      case "fields" -> values.forEach(value -> out.println("\"" + value.field() + "\" : " + plain(value.json())));
      case "json" -> out.println(values.stream().map(value -> "\"" + value.key() + "\":" + value.json())
          .collect(Collectors.joining(",", "{", "}")));
      case "protobuf" -> throw new Failure(ExitCode.BAD_FEATURE, "protobuf not supported as output format");
      default -> throw new Failure(ExitCode.BAD_FEATURE, "unsupported output format");
    }
  }

  private static String plain(String json) {
    return json.replace("\"", "");
  }
}
