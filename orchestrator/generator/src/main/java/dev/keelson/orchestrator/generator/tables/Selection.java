package dev.keelson.orchestrator.generator.tables;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The packages that {@code packages.txt} selects. That file explains its syntax.
 *
 * @param imports the groups that the name of an import can mean
 * @param builtIn the types that the model knows without a table
 */
record Selection(List<Group> served, List<Group> unserved, Map<String, List<String>> imports, Set<String> builtIn) {
  static final String FILE = "packages.txt";

  /** The selected types of a package, with its name in the tables, such as {@code core/v1}. */
  record Group(String name, GoPackage source, List<GoType> types) {}

  record Declared(Group group, GoType type) {}

  static Selection read(Path file, Path upstream) throws IOException {
    var selection = new Selection(new ArrayList<>(), new ArrayList<>(), new HashMap<>(), new HashSet<>());
    for (var line : Line.readSettings(file)) {
      var words = line.words();
      if (words.size() < (words.getFirst().equals("built-in") ? 2 : 3)) {
        throw line.error("the line is incomplete; see the comments in this file");
      }
      switch (words.getFirst()) {
        case "served" -> add(selection.served, line, upstream);
        case "unserved" -> add(selection.unserved, line, upstream);
        case "import" -> selection.imports.put(words.get(1), words.subList(2, words.size()));
        case "built-in" -> selection.builtIn.addAll(words.subList(1, words.size()));
        default -> throw line.error("expected served, unserved, import or built-in");
      }
    }
    if (selection.served.isEmpty()) {
      throw new BadInput(file + ": no served package is listed");
    }
    return selection;
  }

  private static void add(List<Group> groups, Line line, Path upstream) throws IOException {
    var words = line.words();
    var name = words.get(1);
    if (groups.stream().anyMatch(group -> group.name.equals(name))) {
      throw line.error(name + " is listed twice");
    }
    var source = GoPackage.read(Stream.of(words.get(2).split("\\+", -1)).map(upstream::resolve).toList());
    var used = new HashSet<String>();
    for (var root : words.subList(3, words.size())) {
      if (!source.types().containsKey(root)) {
        throw line.error(words.get(2) + " has no type " + root);
      }
      collect(root, source, used);
    }
    groups.add(new Group(name, source,
        source.types().values().stream().filter(type -> used.isEmpty() || used.contains(type.name())).toList()));
  }

  private static void collect(String name, GoPackage source, Set<String> used) {
    var type = source.types().get(name);
    if (type != null && used.add(name)) {
      type.references().forEach(reference -> collect(source.localName(reference, type), source, used));
    }
  }

  /** Resolves a name such as {@code v1.Protocol} among the served types, as the model does. */
  Optional<Declared> find(String name, Group referrer) {
    return candidateGroups(name, referrer).flatMap(group -> group.types.stream().map(type -> new Declared(group, type)))
        .filter(declared -> declared.type.name().equals(GoType.unqualified(name))).findFirst();
  }

  /** The text of a string literal, or of a constant that is defined by one. */
  String evaluate(String expression, Group referrer, Line line) {
    var literal = candidateGroups(expression, referrer)
        .flatMap(group -> Stream.ofNullable(group.source.constants().get(GoType.unqualified(expression))))
        .map(GoPackage.Constant::value).findFirst().orElse(expression);
    if (!literal.matches("\"[^\"\\\\,;\t]*\"")) {
      throw line.error("cannot evaluate " + expression + "; expected a string without escapes, commas or semicolons");
    }
    return literal.substring(1, literal.length() - 1);
  }

  private Stream<Group> candidateGroups(String name, Group referrer) {
    int dot = name.indexOf('.');
    return dot < 0 ? Stream.of(referrer) : imports.getOrDefault(name.substring(0, dot), List.of()).stream()
        .flatMap(imported -> served.stream().filter(group -> group.name.equals(imported)));
  }
}
