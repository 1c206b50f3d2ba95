package dev.keelson.orchestrator.generator.tables;

import dev.keelson.orchestrator.generator.tables.Selection.Group;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the rows of {@code kube-schema.tsv}, on the main thread. */
final class SchemaTable {
  static final String HEADER = """
      # group/version\ttype\tjsonName\tprotobuf number\twire\trepeated\tGo type\tomitempty (oe), omitzero (oz)\tmarkers
      # <inline>: embedded, flattened in JSON, a nested message in protobuf when it has a number
      # ALIAS group/version name Go type; KIND group/version name scope; ATOMIC group/version type (structType=atomic)
      """;

  private static final String KIND = "k8s:deepcopy-gen:interfaces=k8s.io/apimachinery/pkg/runtime.Object";
  private static final Pattern REFERENCE = Pattern.compile("default=ref\\((.*)\\)");
  /** The default values that the model can parse. */
  private static final Pattern DEFAULT = Pattern.compile("default=(\"[^\"\\\\;\t]*\"|true|false|-?\\d{1,9})");

  private final Selection selection;
  private final Overrides overrides;
  private final List<String> fields = new ArrayList<>();
  private final List<String> aliases = new ArrayList<>();
  private final List<String> kinds = new ArrayList<>();
  private final List<String> atomic = new ArrayList<>();

  private SchemaTable(Selection selection, Overrides overrides) {
    this.selection = selection;
    this.overrides = overrides;
  }

  static List<String> rows(Selection selection, Overrides overrides) {
    var table = new SchemaTable(selection, overrides);
    selection.served().forEach(group -> group.types().forEach(type -> table.add(group, type)));
    return Stream.of(table.fields, table.aliases, table.kinds, table.atomic).flatMap(List::stream).toList();
  }

  private void add(Group group, GoType type) {
    var name = group.name() + "\t" + type.name();
    if (!type.isStruct()) {
      requireKnown(type.definition(), group, type.line());
      aliases.add("ALIAS\t" + name + "\t" + type.definition());
    }
    for (var field : type.fields()) {
      // A built-in type has its own encoding, in which untagged fields do not appear.
      boolean isInternal = field.tag("json").isEmpty() && selection.builtIn().contains(type.name());
      if (!isInternal && !overrides.omitsField(group.name(), type.name(), field.json())) {
        requireKnown(field.type(), group, field.line());
        fields.add(String.join("\t", name, field.json(), protobuf(field), field.type(), field.omission(),
            markers(field, group)));
      }
    }
    if (type.markers().contains(KIND) && type.references().anyMatch(each -> each.endsWith("TypeMeta"))) {
      kinds.add("KIND\t" + name + "\t" + (type.markers().contains("genclient:nonNamespaced") ? "cluster" : ""));
    }
    if (type.markers().contains("structType=atomic")) {
      atomic.add("ATOMIC\t" + name);
    }
  }

  /** Rejects an unknown type, which the model would treat as an empty struct and silently drop. */
  private void requireKnown(String type, Group group, Line line) {
    var name = GoType.element(type);
    if (!selection.builtIn().contains(name) && selection.find(name, group).isEmpty()) {
      throw line.error("unknown type " + name + "; add it to " + Selection.FILE + ", or omit the field in "
          + Overrides.FILE);
    }
  }

  private static String protobuf(GoField field) {
    var tag = field.tag("protobuf");
    if (tag.isEmpty() || tag.equals(List.of("-"))) {
      return "\t\t";
    }
    if (tag.size() < 2 || !tag.get(1).matches("[1-9]\\d*")) {
      throw field.line().error("the protobuf tag has no field number");
    }
    return String.join("\t", tag.get(1), tag.getFirst(), tag.contains("rep") ? "rep" : "");
  }

  private String markers(GoField field, Group group) {
    var markers = new LinkedHashSet<String>();
    for (var marker : field.markers()) {
      switch (marker.replaceFirst("=.*", "")) {
        case "optional" -> markers.add("opt");
        case "required" -> markers.add("req");
        case "default" -> markers.add(defaultValue(marker, field, group));
        case "listType", "listMapKey", "mapType", "structType" -> markers.add(marker);
        default -> { }
      }
    }
    // Strategic merge patch reads the struct tags, not the markers of the same names.
    for (var key : List.of("patchStrategy", "patchMergeKey")) {
      if (!field.tag(key).isEmpty()) {
        markers.add(key + "=" + String.join(",", field.tag(key)));
      }
    }
    return String.join(";", markers);
  }

  private String defaultValue(String marker, GoField field, Group group) {
    var reference = REFERENCE.matcher(marker);
    if (reference.matches()) {
      return "default=\"" + selection.evaluate(reference.group(1), group, field.line()) + "\"";
    }
    if (!DEFAULT.matcher(marker).matches()) {
      throw field.line().error("unsupported +" + marker + "; expected a plain string, an integer or a boolean");
    }
    return marker;
  }
}
