package dev.keelson.orchestrator.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableSet;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.common.types.SimpleType;
import dev.cel.common.types.StructType;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The types in which mutating policies write their patches (apiserver's cel/mutation): {@code JSONPatch}, and {@code
 * Object}, {@code Object.spec} and so on, which have any field.
 *
 * @param words the possible names of fields: the library needs them in advance, so they are taken from the expression
 */
record MutationTypes(CelTypeProvider others, ImmutableSet<String> words) implements CelTypeProvider {
  private static final Pattern WORD = Pattern.compile("\\w+");
  private static final StructType JSON_PATCH = StructType.create(Initializer.JSON_PATCH,
      ImmutableSet.of("op", "path", "from", "value"),
      field -> Optional.of(field.equals("value") ? SimpleType.DYN : SimpleType.STRING));

  static CelBuilder addFunctions(CelBuilder builder) {
    var functions = new Functions().global("jsonpatch.escapeKey", SimpleType.STRING,
        new ValueType<>(SimpleType.STRING, String.class), key -> key.replace("~", "~0").replace("/", "~1"));
    return builder.addFunctionDeclarations(functions.declarations()).addFunctionBindings(functions.bindings());
  }

  static CelBuilder addTypes(CelBuilder builder, CelTypeProvider others, String expression) {
    var words = WORD.matcher(expression).results().map(MatchResult::group).collect(ImmutableSet.toImmutableSet());
    return builder.setTypeProvider(new MutationTypes(others, words)).setValueProvider(new MeteredValues(
        (type, fields) -> isObject(type) || type.equals(Initializer.JSON_PATCH)
            ? Optional.of(new Initializer(type, fields)) : Optional.empty()));
  }

  private static boolean isObject(String type) {
    return type.equals(Initializer.OBJECT) || type.startsWith(Initializer.OBJECT + ".");
  }

  @Override
  public ImmutableCollection<CelType> types() {
    return others.types();
  }

  @Override
  public Optional<CelType> findType(String name) {
    if (isObject(name)) {
      return Optional.of(StructType.create(name, words, _ -> Optional.of(SimpleType.DYN)));
    }
    return name.equals(Initializer.JSON_PATCH) ? Optional.of(JSON_PATCH) : others.findType(name);
  }
}
