package dev.keelson.orchestrator.generator.views;

import dev.keelson.orchestrator.generator.views.FieldType.Enumeration;
import dev.keelson.orchestrator.generator.views.FieldType.ListOf;
import dev.keelson.orchestrator.generator.views.FieldType.MapOf;
import dev.keelson.orchestrator.generator.views.FieldType.Scalar;
import dev.keelson.orchestrator.generator.views.FieldType.Struct;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The structs and enumerations in the tables, whose headers explain the columns. Not changed after construction. */
final class Types {
  static final TypeName OBJECT_META = new TypeName("meta/v1", "ObjectMeta");

  private static final String INLINE = "<inline>";
  /** The packages that others import, under varying names. A type is looked up in this order. */
  private static final List<String> IMPORTED = List.of("core/v1", "meta/v1", "authentication/v1");

  private record Row(String json, String goType, boolean omitEmpty) {}

  private final Map<TypeName, List<Row>> structs = new LinkedHashMap<>();
  private final Map<TypeName, String> aliases = new HashMap<>();
  private final Set<TypeName> kinds = new HashSet<>();
  private final Map<TypeName, NavigableSet<String>> enumerations = new LinkedHashMap<>();

  Types(List<String> schemaLines, List<String> enumerationLines) {
    cells(schemaLines).forEach(this::addRow);
    cells(enumerationLines).forEach(this::addValues);
  }

  private static Stream<String[]> cells(List<String> lines) {
    return lines.stream().filter(line -> !line.isBlank() && !line.startsWith("#")).map(line -> line.split("\t", -1));
  }

  private void addRow(String[] cells) {
    switch (cells[0]) {
      case "ALIAS" -> aliases.put(new TypeName(cells[1], cells[2]), cells[3].replace("= ", ""));
      case "KIND" -> kinds.add(new TypeName(cells[1], cells[2]));
      case "ATOMIC" -> { }
      default -> structs.computeIfAbsent(new TypeName(cells[0], cells[1]), _ -> new ArrayList<>())
          .add(new Row(cells[2], cells[6], !cells[7].isEmpty()));
    }
  }

  /** The table lists values by field. They belong to the field's named type. */
  private void addValues(String[] cells) {
    for (var row : rows(new TypeName(cells[0], cells[1]))) {
      if (row.json.equals(cells[2])) {
        find(row.goType.replaceFirst("^[*\\[\\]]+", ""), cells[0]).ifPresent(name -> {
          var values = enumerations.computeIfAbsent(name, _ -> new TreeSet<>());
          Stream.of(cells[3].split(",", -1)).filter(value -> !value.isEmpty()).forEach(values::add);
        });
      }
    }
  }

  /** Returns the structs that get views: no list kinds, which only generic code reads, and no superseded versions. */
  List<TypeName> structs() {
    return structs.keySet().stream()
        .filter(name -> !(kinds.contains(name) && name.name().endsWith("List") && has(name, "items")))
        .filter(name -> !isSuperseded(name) && scalar(name.name()).isEmpty())
        .toList();
  }

  /** The kinds with metadata, and all structs in them. */
  Set<TypeName> structsInObjects() {
    var found = new HashSet<TypeName>();
    structs().stream().filter(this::isObject).forEach(kind -> collect(new Struct(kind), found));
    return found;
  }

  private void collect(FieldType type, Set<TypeName> found) {
    switch (type) {
      case ListOf(var items) -> collect(items, found);
      case MapOf(var values) -> collect(values, found);
      case Struct(var name) when !found.contains(name) -> {
        found.add(name);
        fields(name).forEach(field -> collect(field.type(), found));
        embedded(name).forEach(inner -> collect(new Struct(inner), found));
      }
      default -> { }
    }
  }

  private boolean isSuperseded(TypeName name) {
    var stable = new TypeName(name.groupVersion().replaceFirst("beta\\d+$", ""), name.name());
    return !stable.equals(name)
        && structs.keySet().stream().anyMatch(other -> other.groupVersion().equals(stable.groupVersion()));
  }

  Map<TypeName, NavigableSet<String>> enumerations() {
    return enumerations;
  }

  /** Returns a struct's fields, with embedded structs flattened as in JSON. */
  List<Field> fields(TypeName struct) {
    var fields = new ArrayList<Field>();
    for (var row : rows(struct)) {
      var type = resolve(row.goType, struct.groupVersion());
      if (row.json.equals(INLINE) && type instanceof Struct(var embedded)) {
        fields.addAll(fields(embedded));
      } else if (!row.json.equals("-")) {
        fields.add(new Field(row.json, type, row.goType.startsWith("*"), row.omitEmpty));
      }
    }
    return fields;
  }

  List<TypeName> embedded(TypeName struct) {
    return rows(struct).stream().filter(row -> row.json.equals(INLINE) && !row.goType.endsWith("TypeMeta"))
        .flatMap(row -> find(row.goType, struct.groupVersion()).stream()).toList();
  }

  /** Whether it is a kind with metadata. Those of meta/v1 cannot be: {@code ApiObject} depends on that package. */
  boolean isObject(TypeName struct) {
    return has(struct, "kind") && !struct.groupVersion().equals(OBJECT_META.groupVersion())
        && fields(struct).stream().anyMatch(field -> field.type().equals(new Struct(OBJECT_META)));
  }

  boolean isCondition(TypeName struct) {
    return Stream.of("type", "status", "reason", "message", "lastTransitionTime").allMatch(json -> has(struct, json));
  }

  boolean has(TypeName struct, String json) {
    return fields(struct).stream().anyMatch(field -> field.json().equals(json));
  }

  private List<Row> rows(TypeName struct) {
    return structs.getOrDefault(struct, List.of());
  }

  private FieldType resolve(String goType, String groupVersion) {
    if (goType.startsWith("*")) {
      return resolve(goType.substring(1), groupVersion);
    }
    if (goType.startsWith("[]")) {
      return goType.equals("[]byte") ? Scalar.BYTES : new ListOf(resolve(goType.substring(2), groupVersion));
    }
    if (goType.startsWith("map[")) {
      return new MapOf(resolve(goType.substring(goType.indexOf(']') + 1), groupVersion));
    }
    // A struct without fields has no rows, and needs no view.
    return scalar(goType).or(() -> find(goType, groupVersion).map(this::resolve)).orElse(Scalar.ANY);
  }

  private FieldType resolve(TypeName name) {
    if (enumerations.containsKey(name)) {
      return new Enumeration(name);
    }
    var alias = aliases.get(name);
    return alias == null ? new Struct(name) : resolve(alias, name.groupVersion());
  }

  private Optional<TypeName> find(String goType, String groupVersion) {
    int dot = goType.indexOf('.');
    var packages = dot < 0 ? List.of(groupVersion) : goType.startsWith("metav1.") ? List.of("meta/v1") : IMPORTED;
    return packages.stream().map(each -> new TypeName(each, goType.substring(dot + 1)))
        .filter(name -> structs.containsKey(name) || aliases.containsKey(name)).findFirst();
  }

  private static Optional<FieldType> scalar(String goType) {
    return Optional.ofNullable(switch (goType.substring(goType.indexOf('.') + 1)) {
      case "string", "UID", "Duration" -> Scalar.STRING;
      case "bool" -> Scalar.BOOLEAN;
      case "int32" -> Scalar.INT;
      case "int64" -> Scalar.LONG;
      case "float32", "float64" -> Scalar.DOUBLE;
      case "Time" -> Scalar.TIME;
      case "MicroTime" -> Scalar.MICRO_TIME;
      case "Quantity" -> Scalar.QUANTITY;
      case "IntOrString" -> Scalar.INT_OR_STRING;
      case "RawExtension", "FieldsV1", "JSON", "JSONSchemaPropsOrArray", "JSONSchemaPropsOrBool",
          "JSONSchemaPropsOrStringArray" -> Scalar.ANY;
      default -> null;
    });
  }
}
