package dev.keelson.orchestrator.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;
import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelOptions;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.common.types.CelTypeProvider;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelStandardFunctions;
import dev.keelson.orchestrator.cel.cost.Meter;
import dev.keelson.orchestrator.cel.type.Declared;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compiles expressions with given variables. */
public final class Language {
  /** Iterations of macros in one evaluation. Each costs something, so that the meter ends it before. */
  private static final int ITERATIONS_MAX = (int) Meter.LIMIT;

  private final Map<String, Declared> variables;
  private final Cel cel;

  /** Made once for all: it takes long. */
  private static final class Shared {
    static final Cel CEL = cel();

    private static Cel cel() {
      var functions = KubernetesFunctions.all();
      var strings = CelExtensions.strings(EnumSet.complementOf(EnumSet.copyOf(TextFunctions.REPLACED)));
      var options = CelOptions.current().comprehensionMaxIterations(ITERATIONS_MAX)
          .enableHeterogeneousNumericComparisons(true).build();
      var standard = CelStandardFunctions.newBuilder().filterFunctions((_, overload) ->
          !Equality.replaces(overload) && !Printing.replaces(overload) && !Matching.replaces(overload)).build();
      return CelFactory.plannerCelBuilder().setOptions(options).setStandardFunctions(standard)
          .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
          .addCompilerLibraries(strings, CelExtensions.optional(), CelExtensions.sets())
          .addRuntimeLibraries(strings, CelExtensions.optional(), CelExtensions.sets())
          .addFunctionDeclarations(functions.declarations())
          .addFunctionBindings(functions.bindings())
          .addFunctionBindings(Matching.bindings())
          .addFunctionBindings(Equality.bindings()).build();
    }
  }

  /** The types of these variables are known when expressions are evaluated, not before. */
  public Language(Set<String> variables) {
    this(variables.stream().collect(Collectors.toMap(Function.identity(), _ -> Declared.ANY)));
  }

  public Language(Map<String, Declared> variables) {
    this.variables = Map.copyOf(variables);
    var objects = new HashMap<String, CelType>();
    variables.values().forEach(variable -> variable.objects(objects::put));
    var builder = Shared.CEL.toCelBuilder().setTypeProvider(new Objects(ImmutableMap.copyOf(objects)));
    variables.forEach((name, variable) -> builder.addVar(name, variable.type()));
    this.cel = builder.build();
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

  /** With more variables, or others. */
  public Language with(Map<String, Declared> more) {
    var all = new LinkedHashMap<>(variables);
    all.putAll(more);
    return new Language(all);
  }

  /**
   * Compiles an expression.
   *
   * @throws BadExpression when it is none, with the place of the error
   */
  public Expression compile(String text) {
    try {
      var expression = checked(text);
      Matching.checkLiterals(expression);
      var program = cel.createProgram(expression);
      return new Expression(text, (values, meter) -> program.trace(values, meter));
    } catch (CelEvaluationException wrong) {
      throw new BadExpression(String.valueOf(wrong.getMessage()));
    }
  }

  /** The same for what has been stored: one that is none any more fails when it is evaluated. */
  public Expression compileStored(String text) {
    try {
      return compile(text);
    } catch (BadExpression wrong) {
      return new Expression(text, (_, _) -> {
        throw new BadExpression(wrong.text());
      });
    }
  }

  /**
   * Says what is known of an expression before it runs.
   *
   * @throws BadExpression when it is none, with the place of the error
   */
  public Outline examine(String text) {
    return new Outline(checked(text));
  }

  private CelAbstractSyntaxTree checked(String text) {
    try {
      return cel.compile(text).getAst();
    } catch (CelValidationException wrong) {
      throw new BadExpression(ErrorMessages.text(wrong));
    }
  }
}
