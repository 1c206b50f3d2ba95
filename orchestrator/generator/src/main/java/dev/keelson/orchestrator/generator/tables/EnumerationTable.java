package dev.keelson.orchestrator.generator.tables;

import dev.keelson.orchestrator.generator.tables.Selection.Declared;
import dev.keelson.orchestrator.generator.tables.Selection.Group;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Builds {@code enumerations.tsv} from the fields whose type is marked {@code +enum}. Runs on the main thread. */
final class EnumerationTable {
  static final String HEADER = "# group/version\ttype\tfield\tvalues, each followed by a comma\n";

  private final Selection selection;
  private final Overrides overrides;
  private final Set<String> rows = new TreeSet<>();

  private EnumerationTable(Selection selection, Overrides overrides) {
    this.selection = selection;
    this.overrides = overrides;
  }

  static List<String> rows(Selection selection, Overrides overrides) {
    var table = new EnumerationTable(selection, overrides);
    for (var group : selection.served()) {
      group.types().stream().map(type -> new Declared(group, type)).forEach(struct -> table.addFields(struct, struct));
    }
    return List.copyOf(table.rows);
  }

  /** Adds the fields of {@code part}, which is the struct itself or is embedded in it. */
  private void addFields(Declared struct, Declared part) {
    for (var field : part.type().fields()) {
      if (field.type().startsWith("map[")
          || overrides.omitsField(part.group().name(), part.type().name(), field.json())) {
        continue;
      }
      resolve(field.type(), part.group()).ifPresent(declared -> {
        if (field.json().equals(GoField.INLINE)) {
          addFields(struct, declared);
        } else if (declared.type().markers().contains("enum")) {
          add(struct.group().name(), struct.type().name(), field.json(), declared);
        }
      });
    }
  }

  private void add(String group, String type, String field, Declared enumeration) {
    var all = enumeration.group().source().constants().values().stream()
        .filter(constant -> constant.type().equals(enumeration.type().name()))
        .map(constant -> selection.evaluate(constant.value(), enumeration.group(), constant.line()))
        .distinct().sorted().toList();
    if (all.isEmpty()) {
      throw enumeration.type().line().error("no constants found for the enumeration " + enumeration.type().name());
    }
    var values = all.stream().filter(value -> !overrides.omitsValue(group, type, field, value)).toList();
    if (!values.isEmpty()) {
      rows.add(String.join("\t", group, type, field, String.join(",", values) + ","));
    }
  }

  /** Follows {@code type A = B}. */
  private Optional<Declared> resolve(String type, Group user) {
    return selection.find(GoType.element(type), user).flatMap(found -> found.type().definition().startsWith("= ")
        ? resolve(found.type().definition(), found.group()) : Optional.of(found));
  }
}
