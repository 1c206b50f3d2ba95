package dev.keelson.orchestrator.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelBuilder;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.runtime.CelEvaluationException;
import dev.keelson.orchestrator.cel.type.Declared;
import dev.keelson.orchestrator.release.Release;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Compiles CEL expressions for a given set of variables. Immutable. */
public final class Language {
  private final Map<String, Declared> variables;
  private final Release release;

  /** Adds the libraries that only some kinds of expressions have. */
  private final UnaryOperator<CelBuilder> additions;

  private final boolean mutations;

  /** Expressions that may use all libraries. */
  private final Set<String> stored;

  private final CelTypeProvider types;
  private final Cel cel;

  /** Declares dynamically typed variables. */
  public Language(Set<String> variables) {
    this(variables.stream().collect(Collectors.toMap(Function.identity(), _ -> Declared.ANY)));
  }

  /** Enables all libraries, because stored expressions may use them whichever release is emulated. */
  public Language(Map<String, Declared> variables) {
    this(variables, Release.LATEST);
  }

  /** Enables only the libraries that the release accepts in new expressions. */
  public Language(Map<String, Declared> variables, Release release) {
    this(variables, release, UnaryOperator.identity(), false);
  }

  Language(Map<String, Declared> variables, Release release, UnaryOperator<CelBuilder> additions, boolean mutations) {
    this(variables, release, additions, mutations, Set.of());
  }

  private Language(Map<String, Declared> variables, Release release, UnaryOperator<CelBuilder> additions,
      boolean mutations, Set<String> stored) {
    this.stored = stored;
    this.mutations = mutations;
    this.variables = Map.copyOf(variables);
    this.release = release;
    this.additions = additions;
    var objects = new HashMap<String, CelType>();
    variables.values().forEach(variable -> variable.objects(objects::put));
    this.types = new Objects(ImmutableMap.copyOf(objects));
    var builder = Libraries.of(release).toCelBuilder().setTypeProvider(types);
    variables.forEach((name, variable) -> builder.addVar(name, variable.type()));
    this.cel = additions.apply(builder).build();
  }

  private record Objects(ImmutableMap<String, CelType> known) implements CelTypeProvider {
    @Override
    public ImmutableCollection<CelType> types() {
      return known.values();
    }

    @Override
    public Optional<CelType> findType(String name) {
      return Optional.ofNullable(known.get(name));
    }
  }

  /** Returns a copy with these variables added or replaced. */
  public Language with(Map<String, Declared> more) {
    var all = new LinkedHashMap<>(variables);
    all.putAll(more);
    return new Language(all, release, additions, mutations, stored);
  }

  /** Returns a copy with the types {@code Object} and {@code JSONPatch}, for the expressions of a mutating policy. */
  public Language withMutations() {
    return new Language(
        variables, release, builder -> MutationTypes.addFunctions(additions.apply(builder)), true, stored);
  }

  /**
   * Returns a copy that allows all libraries in the expressions that an object already has. They may have been stored
   * before the emulated version was lowered.
   */
  public Language keeping(Collection<String> expressions) {
    return expressions.isEmpty() || release == Release.LATEST
        ? this : new Language(variables, release, additions, mutations, Set.copyOf(expressions));
  }

  private Cel celFor(String text) {
    if (release != Release.LATEST && stored.contains(text)) {
      return in(Release.LATEST).celFor(text);
    }
    return mutations ? MutationTypes.addTypes(cel.toCelBuilder(), types, text).build() : cel;
  }

  /** Returns a copy with only the libraries that this release accepts in new expressions. */
  public Language in(Release other) {
    return other == release ? this : new Language(variables, other, additions, mutations, stored);
  }

  /** Compiles an expression, or throws a {@link BadExpression} with the position of the error. */
  public Expression compile(String text) {
    try {
      var own = celFor(text);
      var expression = checked(own, text);
      Matching.checkLiterals(expression);
      var program = own.createProgram(expression);
      return new Expression(text, (values, meter) -> program.trace(values, meter));
    } catch (CelEvaluationException wrong) {
      throw new BadExpression(String.valueOf(wrong.getMessage()));
    }
  }

  /** Compiles a stored expression. If it is no longer valid, the error is thrown when it is evaluated. */
  public Expression compileStored(String text) {
    try {
      return compile(text);
    } catch (BadExpression wrong) {
      return new Expression(text, (_, _) -> {
        throw new BadExpression(wrong.text());
      });
    }
  }

  /** Type-checks an expression, or throws a {@link BadExpression} with the position of the error. */
  public Outline examine(String text) {
    return new Outline(checked(celFor(text), text));
  }

  private static CelAbstractSyntaxTree checked(Cel cel, String text) {
    try {
      return cel.compile(text).getAst();
    } catch (CelValidationException wrong) {
      throw new BadExpression(ErrorMessages.text(wrong));
    }
  }
}
