package dev.keelson.orchestrator.cel.cost;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.cel.cost.Call.Estimate;
import dev.keelson.orchestrator.cel.type.DeclType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Estimates the maximum cost of an expression, assuming that every value is as large as its schema allows. It follows
 * cel-go's checker/cost of Kubernetes 1.32 even where that is odd, because the result decides which CRDs are accepted.
 * Each call uses its own instance.
 */
public final class Estimator {
  private static final Set<CelKind> SCALARS = Set.of(CelKind.BOOL, CelKind.DOUBLE, CelKind.DURATION, CelKind.INT,
      CelKind.TIMESTAMP, CelKind.UINT);
  private static final Set<CelKind> WITH_FIELDS = Set.of(CelKind.MAP, CelKind.STRUCT, CelKind.TYPE_PARAM);
  private static final Set<String> ACCUMULATORS = Set.of("@result", "__result__");

  /** The loop variable of a comprehension that only gives a value a name, as {@code cel.bind} does. */
  private static final String UNUSED = "#unused";

  private final CelAbstractSyntaxTree ast;
  private final DeclType root;
  private final Map<Long, Range> sizes = new HashMap<>();

  /** The field path that each subexpression refers to, starting at a variable, by expression ID. */
  private final Map<Long, List<String>> paths = new HashMap<>();

  /** The bindings of macro variables, innermost first. */
  private final Map<String, Deque<Local>> locals = new HashMap<>();

  /** {@code size} is present where the path does not give it. */
  private record Local(List<String> path, Optional<Range> size) {}

  private Estimator(CelAbstractSyntaxTree ast, DeclType root) {
    this.ast = ast;
    this.root = root;
  }

  /** Estimates the maximum cost. {@code root}, the type of the validated value, is assumed for all variables. */
  public static long maxCost(CelAbstractSyntaxTree ast, DeclType root) {
    return new Estimator(ast, root).cost(ast.getExpr()).most();
  }

  private Range cost(CelExpr expr) {
    return switch (expr.getKind()) {
      case NOT_SET, CONSTANT -> Range.ZERO;
      case IDENT -> {
        var local = locals.getOrDefault(expr.ident().name(), new ArrayDeque<>()).peek();
        paths.put(expr.id(), local == null ? List.of(expr.ident().name()) : local.path());
        Optional.ofNullable(local).flatMap(Local::size).ifPresent(size -> sizes.put(expr.id(), size));
        yield Range.ONE;
      }
      case SELECT -> select(expr);
      case CALL -> call(expr);
      case LIST -> sum(expr.list().elements().stream()).plus(Range.exactly(Units.NEW_LIST));
      case MAP -> sum(expr.map().entries().stream().flatMap(entry -> Stream.of(entry.key(), entry.value())))
          .plus(Range.exactly(Units.NEW_MAP));
      case STRUCT -> sum(expr.struct().entries().stream().map(CelExpr.CelStruct.Entry::value))
          .plus(Range.exactly(Units.NEW_STRUCT));
      case COMPREHENSION -> comprehension(expr);
    };
  }

  private Range sum(Stream<CelExpr> parts) {
    return parts.map(this::cost).reduce(Range.ZERO, Range::plus);
  }

  /** Returns the loop variable over a list or map. {@code inList} or {@code inMap} is appended to its path. */
  private Local element(CelExpr range, String inList, String inMap) {
    boolean list = kind(range) == CelKind.LIST;
    return new Local(list || kind(range) == CelKind.MAP ? append(pathOf(range), list ? inList : inMap) : List.of(),
        Optional.empty());
  }

  private Range withLocals(Map<String, Local> scope, Supplier<Range> estimate) {
    scope.forEach((name, local) -> locals.computeIfAbsent(name, _ -> new ArrayDeque<>()).push(local));
    var cost = estimate.get();
    scope.keySet().forEach(name -> locals.computeIfAbsent(name, _ -> new ArrayDeque<>()).pop());
    return cost;
  }

  private static List<String> append(List<String> path, String step) {
    var longer = new ArrayList<>(path);
    longer.add(step);
    return longer;
  }

  private List<String> pathOf(CelExpr expr) {
    return paths.getOrDefault(expr.id(), List.of());
  }

  /** The name in {@code self.?name} has no type. */
  private CelType type(CelExpr expr) {
    return ast.getType(expr.id()).orElse(SimpleType.DYN);
  }

  private CelKind kind(CelExpr expr) {
    return type(expr).kind();
  }

  /** {@code has()} costs nothing itself. */
  private Range select(CelExpr expr) {
    var operand = expr.select().operand();
    var cost = cost(operand);
    if (expr.select().testOnly()) {
      return cost;
    }
    paths.put(expr.id(), append(pathOf(operand), expr.select().field()));
    return WITH_FIELDS.contains(kind(operand)) ? cost.plus(Range.ONE) : cost;
  }

  private Range call(CelExpr expr) {
    var call = expr.call();
    var costs = call.args().stream().map(this::cost).toList();
    var target = call.target().map(this::cost).orElse(Range.ZERO);
    var overloads = ast.getReference(expr.id()).map(reference -> reference.overloadIds().stream().toList())
        .orElse(List.of());
    if (overloads.isEmpty()) {
      return Range.ZERO;
    }
    var known = new Call(call.function(), call.target().map(this::operand),
        call.args().stream().map(this::operand).toList());
    var estimates = overloads.stream().map(overload -> estimate(overload, known, costs)).toList();
    estimates.stream().flatMap(each -> each.size().stream()).reduce(Range::union)
        .ifPresent(size -> sizes.put(expr.id(), size));
    if (overloads.contains("index_list") || overloads.contains("index_map")) {
      paths.put(expr.id(), append(pathOf(call.args().getFirst()),
          overloads.contains("index_map") ? "@values" : "@items"));
    }
    return target.plus(estimates.stream().map(Estimate::cost).reduce(Range::union).orElseThrow());
  }

  /** Estimates a call including its arguments. */
  private static Estimate estimate(String overload, Call call, List<Range> costs) {
    return switch (overload) {
      case "logical_and", "logical_or" ->
          Estimate.of(new Range(costs.getFirst().least(), costs.getFirst().plus(costs.getLast()).most()));
      case "conditional" -> Estimate.of(costs.getFirst().plus(costs.get(1).union(costs.get(2))),
          call.size(1).union(call.size(2)));
      default -> {
        var own = KubernetesCalls.of(call).or(() -> ListCalls.of(call))
            .orElseGet(() -> StandardCalls.of(overload, call));
        yield new Estimate(costs.stream().reduce(own.cost(), Range::plus), own.size());
      }
    };
  }

  private Range comprehension(CelExpr expr) {
    var loop = expr.comprehension();
    var cost = cost(loop.iterRange()).plus(cost(loop.accuInit()));
    if (loop.iterVar().equals(UNUSED) && !isOfOptional(loop.accuInit())) {
      var bound = new Local(declaredPath(loop.accuInit()), Optional.of(size(loop.accuInit())));
      var body = withLocals(Map.of(loop.accuVar(), bound), () -> cost(loop.result()));
      sizes.put(expr.id(), size(loop.result()));
      return cost.plus(body);
    }
    var scope = loop.iterVar2().isEmpty() ? Map.of(loop.iterVar(), element(loop.iterRange(), "@items", "@keys"))
        : Map.of(loop.iterVar(), element(loop.iterRange(), "@indices", "@keys"),
            loop.iterVar2(), element(loop.iterRange(), "@items", "@values"));
    var round = withLocals(scope, () -> cost(loop.loopCondition()).plus(cost(loop.loopStep())));
    var rounds = size(loop.iterRange());
    sizes.put(expr.id(), rounds);
    return cost.plus(cost(loop.result())).plus(rounds.times(round));
  }

  /** {@code optMap} also binds a name, but keeps the estimate that it has in Kubernetes 1.32. */
  private static boolean isOfOptional(CelExpr value) {
    return value.getKind() == CelExpr.ExprKind.Kind.CALL && value.call().function().equals("value");
  }

  private Operand operand(CelExpr expr) {
    var path = declaredPath(expr);
    var items = path.isEmpty() ? Range.UNKNOWN : declaredSize(append(path, "@items")).orElse(Range.UNKNOWN);
    return new Operand(type(expr), size(expr), items,
        Optional.of(expr).filter(each -> each.getKind() == CelExpr.ExprKind.Kind.CONSTANT).map(CelExpr::constant));
  }

  /** Returns the field path; empty for a macro's accumulator, which has no declaration. */
  private List<String> declaredPath(CelExpr expr) {
    var path = pathOf(expr);
    return path.isEmpty() || ACCUMULATORS.contains(path.getFirst()) ? List.of() : path;
  }

  private Range size(CelExpr expr) {
    return Optional.ofNullable(sizes.get(expr.id())).or(() -> literalSize(expr))
        .or(() -> declaredSize(declaredPath(expr)))
        .orElseGet(() -> SCALARS.contains(kind(expr)) ? Range.ONE : Range.UNKNOWN);
  }

  private static Optional<Range> literalSize(CelExpr expr) {
    return switch (expr.getKind()) {
      case CONSTANT -> Optional.of(Range.exactly(length(expr.constant())));
      case LIST -> Optional.of(Range.exactly(expr.list().elements().size()));
      case MAP -> Optional.of(Range.exactly(expr.map().entries().size()));
      case NOT_SET, IDENT, SELECT, CALL, STRUCT, COMPREHENSION -> Optional.empty();
    };
  }

  private static long length(CelConstant constant) {
    return switch (constant.getKind()) {
      case STRING_VALUE -> constant.stringValue().codePoints().count();
      case BYTES_VALUE -> constant.bytesValue().size();
      default -> 1;
    };
  }

  private Optional<Range> declaredSize(List<String> path) {
    var type = Optional.of(root).filter(_ -> !path.isEmpty());
    for (var step : path.subList(Math.min(1, path.size()), path.size())) {
      type = type.flatMap(each -> switch (step) {
        case "@items", "@values" -> each.item();
        case "@keys" -> each.item().map(_ -> DeclType.TEXT);
        // The attributes of a device have one maximum size, whatever their names.
        default -> Optional.ofNullable(each.fields().get(step))
            .or(() -> each.item().filter(item -> item.type().kind() == CelKind.ANY));
      });
    }
    return type.map(each -> new Range(0, each.most()));
  }
}
