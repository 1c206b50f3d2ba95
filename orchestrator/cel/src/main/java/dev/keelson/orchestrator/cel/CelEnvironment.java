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
import dev.keelson.orchestrator.cel.type.DeclType;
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
public final class CelEnvironment {
  private final Map<String, DeclType> variables;
  private final Release release;

  /** Adds the libraries that only some kinds of expressions have. */
  private final UnaryOperator<CelBuilder> additions;

  private final boolean mutations;

  /** Expressions that may use all libraries. */
  private final Set<String> stored;

  private final CelTypeProvider types;
  private final Cel cel;

  /** Declares dynamically typed variables. */
  public CelEnvironment(Set<String> variables) {
    this(variables.stream().collect(Collectors.toMap(Function.identity(), _ -> DeclType.ANY)));
  }

  /** Enables all libraries, because stored expressions may use them whichever release is emulated. */
  public CelEnvironment(Map<String, DeclType> variables) {
    this(variables, Release.LATEST);
  }

  /** Enables only the libraries that the release accepts in new expressions. */
  public CelEnvironment(Map<String, DeclType> variables, Release release) {
    this(variables, release, UnaryOperator.identity(), false);
  }

  CelEnvironment(Map<String, DeclType> variables, Release release, UnaryOperator<CelBuilder> additions,
      boolean mutations) {
    this(variables, release, additions, mutations, Set.of());
  }

  private CelEnvironment(Map<String, DeclType> variables, Release release, UnaryOperator<CelBuilder> additions,
      boolean mutations, Set<String> stored) {
    this.stored = stored;
    this.mutations = mutations;
    this.variables = Map.copyOf(variables);
    this.release = release;
    this.additions = additions;
    var objects = new HashMap<String, CelType>();
    variables.values().forEach(variable -> variable.forEachObjectType(objects::put));
    this.types = new ObjectTypes(ImmutableMap.copyOf(objects));
    var builder = Libraries.of(release).toCelBuilder().setTypeProvider(types);
    variables.forEach((name, variable) -> builder.addVar(name, variable.type()));
    this.cel = additions.apply(builder).build();
  }

  private record ObjectTypes(ImmutableMap<String, CelType> known) implements CelTypeProvider {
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
  public CelEnvironment with(Map<String, DeclType> more) {
    var all = new LinkedHashMap<>(variables);
    all.putAll(more);
    return new CelEnvironment(all, release, additions, mutations, stored);
  }

  /** Returns a copy with the types {@code Object} and {@code JSONPatch}, for the expressions of a mutating policy. */
  public CelEnvironment withMutations() {
    return new CelEnvironment(
        variables, release, builder -> MutationTypes.addFunctions(additions.apply(builder)), true, stored);
  }

  /**
   * Returns a copy that allows all libraries in the expressions that an object already has. They may have been stored
   * before the emulated version was lowered.
   */
  public CelEnvironment withStored(Collection<String> expressions) {
    return expressions.isEmpty() || release == Release.LATEST
        ? this : new CelEnvironment(variables, release, additions, mutations, Set.copyOf(expressions));
  }

  private Cel celFor(String text) {
    if (release != Release.LATEST && stored.contains(text)) {
      return forRelease(Release.LATEST).celFor(text);
    }
    return mutations ? MutationTypes.addTypes(cel.toCelBuilder(), types, text).build() : cel;
  }

  /** Returns a copy with only the libraries that this release accepts in new expressions. */
  public CelEnvironment forRelease(Release other) {
    return other == release ? this : new CelEnvironment(variables, other, additions, mutations, stored);
  }

  /** Compiles an expression, or throws a {@link BadExpression} with the position of the error. */
  public Expression compile(String text) {
    try {
      var own = celFor(text);
      var expression = checked(own, text);
      Matching.checkLiterals(expression);
      var program = own.createProgram(expression);
      return new Expression(text, (values, meter) -> program.trace(values, meter));
    } catch (CelEvaluationException e) {
      throw new BadExpression(String.valueOf(e.getMessage()));
    }
  }

  /** Compiles a stored expression. If it is no longer valid, the error is thrown when it is evaluated. */
  public Expression compileStored(String text) {
    try {
      return compile(text);
    } catch (BadExpression e) {
      return new Expression(text, (_, _) -> {
        throw new BadExpression(e.text());
      });
    }
  }

  /** Type-checks an expression, or throws a {@link BadExpression} with the position of the error. */
  public CheckedExpression typeCheck(String text) {
    return new CheckedExpression(checked(celFor(text), text));
  }

  private static CelAbstractSyntaxTree checked(Cel cel, String text) {
    try {
      return cel.compile(text).getAst();
    } catch (CelValidationException e) {
      throw new BadExpression(ErrorMessages.text(e));
    }
  }
}
