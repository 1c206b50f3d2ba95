package dev.keelson.orchestrator.generator.tables;

import java.util.List;
import java.util.regex.Pattern;

/**
 * A field of a struct.
 *
 * @param name empty for an embedded struct
 * @param tags the text between the backquotes
 */
record GoField(Line line, String name, String type, String tags, List<String> markers) {
  static final String INLINE = "<inline>";

  /** The comma-separated parts of a struct tag; none if it is absent. */
  List<String> tag(String key) {
    var tag = Pattern.compile("\\b" + key + ":\"([^\"]*)\"").matcher(tags);
    return tag.find() ? List.of(tag.group(1).split(",", -1)) : List.of();
  }

  String json() {
    return tag("json").stream().findFirst().filter(json -> !json.isEmpty()).orElse(name.isEmpty() ? INLINE : name);
  }

  /** Returns "oz" for omitzero, "oe" for omitempty, or an empty string. */
  String omission() {
    return tag("json").contains("omitzero") ? "oz" : tag("json").contains("omitempty") ? "oe" : "";
  }
}
