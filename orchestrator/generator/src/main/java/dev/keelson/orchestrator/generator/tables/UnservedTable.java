package dev.keelson.orchestrator.generator.tables;

import dev.keelson.orchestrator.generator.tables.Selection.Group;
import java.util.ArrayList;
import java.util.List;

/** The rows of {@code unserved-types.tsv}, with only the columns that views need. */
final class UnservedTable {
  static final String HEADER = "# Types that have views but no schema. The columns are those of kube-schema.tsv.\n";

  private UnservedTable() {}

  static List<String> rows(Selection selection, Overrides overrides) {
    var rows = new ArrayList<String>();
    for (var group : selection.unserved()) {
      for (var type : group.types()) {
        if (!type.isStruct()) {
          rows.add(String.join("\t", "ALIAS", group.name(), type.name(), viewType(type.definition(), type, group)));
        }
        for (var field : type.fields()) {
          if (!overrides.omitsField(group.name(), type.name(), field.json())) {
            rows.add(String.join("\t", group.name(), type.name(), field.json(), "", "", "",
                viewType(field.type(), type, group), field.omission(), ""));
          }
        }
      }
    }
    return rows;
  }

  /** Maps a type to one that views support. They have only signed integers of a fixed size. */
  private static String viewType(String type, GoType user, Group group) {
    var element = GoType.element(type);
    return type.substring(0, type.length() - element.length())
        + (element.matches("int|uint(32|64)?") ? "int64" : group.source().localName(element, user));
  }
}
