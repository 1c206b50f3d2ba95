package dev.keelson.orchestrator.cel;

import dev.cel.bundle.Cel;
import dev.cel.bundle.CelFactory;
import dev.cel.common.CelOptions;
import dev.cel.extensions.CelExtensions;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelStandardFunctions;
import dev.keelson.orchestrator.cel.cost.Meter;
import dev.keelson.orchestrator.release.Feature;
import dev.keelson.orchestrator.release.Release;
import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The functions and macros that a release of Kubernetes accepts in new expressions (apiserver's cel/environment). */
final class Libraries {
  /** The limit on macro iterations per evaluation. Every iteration has a cost, so the cost limit is hit first. */
  private static final int ITERATIONS_MAX = (int) Meter.LIMIT;

  /** The environments, each built at its first use because building is slow. */
  private static final Map<Release, Cel> BUILT = new ConcurrentHashMap<>();

  private Libraries() {}

  static Cel of(Release release) {
    return BUILT.computeIfAbsent(release, Libraries::build);
  }

  private static Cel build(Release release) {
    var functions = functions(release);
    var strings = CelExtensions.strings(EnumSet.complementOf(EnumSet.copyOf(TextFunctions.REPLACED)));
    var options = CelOptions.current().comprehensionMaxIterations(ITERATIONS_MAX)
        .enableHeterogeneousNumericComparisons(true).build();
    var standard = CelStandardFunctions.newBuilder().filterFunctions((_, overload) ->
        !Equality.replaces(overload) && !Printing.replaces(overload) && !Matching.replaces(overload)).build();
    var builder = CelFactory.plannerCelBuilder().setOptions(options).setStandardFunctions(standard)
        .setValueProvider(MeteredValues.WITHOUT_STRUCTS)
        .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
        .addCompilerLibraries(strings, CelExtensions.optional(), CelExtensions.sets())
        .addRuntimeLibraries(strings, CelExtensions.optional(), CelExtensions.sets())
        .addFunctionDeclarations(functions.declarations())
        .addFunctionBindings(functions.bindings())
        .addFunctionBindings(Matching.bindings())
        .addFunctionBindings(Equality.bindings());
    if (release.has(Feature.CEL_TWO_VARIABLE_COMPREHENSIONS)) {
      builder.addCompilerLibraries(CelExtensions.comprehensions()).addRuntimeLibraries(CelExtensions.comprehensions());
    }
    if (release.has(Feature.CEL_LISTS)) {
      var lists = CelExtensions.lists(EnumSet.complementOf(EnumSet.copyOf(BoundedListFunctions.REPLACED)));
      builder.addCompilerLibraries(lists).addRuntimeLibraries(lists);
    }
    return builder.build();
  }

  /** Returns the functions that Kubernetes adds to CEL (apiserver's cel/library). */
  private static Functions functions(Release release) {
    var functions = new Functions();
    ListFunctions.add(functions);
    TextFunctions.add(functions);
    Printing.add(functions);
    QuantityFunctions.add(functions);
    UrlFunctions.add(functions);
    AddressFunctions.add(functions);
    FormatFunctions.add(functions);
    AuthzFunctions.add(functions);
    if (release.has(Feature.CEL_SEMVER)) {
      SemverFunctions.add(functions);
    }
    if (release.has(Feature.CEL_LISTS)) {
      BoundedListFunctions.add(functions);
    }
    return functions;
  }
}
