package dev.keelson.orchestrator.cel.cost;

import com.google.common.math.LongMath;
import dev.cel.common.CelErrorCode;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.exceptions.CelRuntimeException;
import dev.cel.common.values.CelByteString;
import dev.cel.runtime.CelEvaluationListener;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Counts the cost of an evaluation, and aborts it above the limit (cel-go's interpreter/runtimecost). Only the
 * evaluating thread uses an instance.
 */
public final class Meter implements CelEvaluationListener {
  /** The cost limit of one evaluation: about a tenth of a second. */
  public static final long LIMIT = 1_000_000;

  /**
   * Kubernetes' costs ignore the size of a concatenation and of nested values, which can double at each step. So values
   * that are visited are counted as well, up to a few seconds of work.
   */
  private static final long VISITS_PER_UNIT = 400;

  /** The weight of an item in a list or map that the expression created. Allows four million per evaluation. */
  private static final long VISITS_PER_ITEM = 100;

  private static final ScopedValue<Meter> CURRENT = ScopedValue.newInstance();

  private final Map<Long, Object> values = new HashMap<>();
  private long cost;
  private long visits;

  /** Must be a CelRuntimeException: otherwise the library prints the function's arguments, which may be huge. */
  private static final class Exceeded extends CelRuntimeException {
    Exceeded() {
      super(new IllegalStateException("actual cost limit exceeded"), CelErrorCode.ITERATION_BUDGET_EXCEEDED);
    }
  }

  /** Runs the evaluation that this meter belongs to. */
  public <X extends Exception> Object run(ScopedValue.CallableOp<Object, X> evaluation) throws X {
    return ScopedValue.where(CURRENT, this).call(evaluation);
  }

  /** Counts a value that the current evaluation looks at. */
  public static void visit() {
    count(1);
  }

  /** Counts items that the current evaluation copies, or has created and passes on. */
  public static void countItems(long items) {
    count(items * VISITS_PER_ITEM);
  }

  private static void count(long visits) {
    if (CURRENT.isBound()) {
      var meter = CURRENT.get();
      meter.visits += visits;
      if (meter.isExceeded()) {
        throw new Exceeded();
      }
    }
  }

  /** Aborts the current evaluation as too expensive, even if {@code ||} or {@code exists} absorbs the error. */
  public static void abort() {
    var meter = CURRENT.get();
    meter.cost = Math.max(meter.cost, LIMIT + 1);
    throw new Exceeded();
  }

  public long cost() {
    return Math.max(cost, visits / VISITS_PER_UNIT);
  }

  /** Whether the limit was exceeded. Any result is then meaningless, because CEL absorbs some errors. */
  public boolean isExceeded() {
    return cost() > LIMIT;
  }

  @Override
  public void callback(CelExpr expr, @Nullable Object value) {
    cost = LongMath.saturatedAdd(cost, switch (expr.getKind()) {
      case IDENT, SELECT -> steps(expr);
      case CALL -> call(expr.call(), value);
      case LIST -> Units.NEW_LIST;
      case MAP -> Units.NEW_MAP;
      case STRUCT -> Units.NEW_STRUCT;
      case NOT_SET, CONSTANT, COMPREHENSION -> 0;
    });
    if (isExceeded()) {
      throw new Exceeded();
    }
    if (value != null) {
      values.put(expr.id(), value);
    }
  }

  /** Counts a whole chain such as {@code self.spec.size}, which the library reports as one step. */
  private static long steps(CelExpr expr) {
    long steps = 1;
    for (var each = expr; each.getKind() == CelExpr.ExprKind.Kind.SELECT; each = each.select().operand()) {
      steps += each.select().testOnly() ? 0 : 1;
    }
    return steps;
  }

  private long call(CelExpr.CelCall call, @Nullable Object result) {
    return switch (call.function()) {
      case "_&&_", "_||_", "_?_:_" -> 0;
      case "check" -> Units.AUTHORIZATION;
      case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" -> traversal(argument(call, 0));
      case "startsWith", "endsWith", "bytes", "url", "lowerAscii", "upperAscii", "substring", "trim", "cidr", "isIP",
          "isCIDR", "ip", "quantity", "isQuantity", "semver", "isSemver", "format" ->
          characters(size(argument(call, 0)));
      case "replace", "split", "ip.isCanonical" -> characters(2 * size(argument(call, 0)));
      case "join" -> characters(2 * size(result));
      case "find", "findAll", "matches" -> LongMath.saturatedMultiply(characters(1 + size(argument(call, 0))),
          (long) Math.ceil(size(argument(call, 1)) * Units.PATTERN));
      case "contains" ->
          LongMath.saturatedMultiply(characters(size(argument(call, 0))), characters(size(argument(call, 1))));
      case "sets.contains", "sets.intersects" -> LongMath.saturatedAdd(1, pairs(call));
      case "sets.equivalent" -> LongMath.saturatedAdd(1, LongMath.saturatedMultiply(2, pairs(call)));
      case "lists.range", "slice", "flatten" -> Units.NEW_LIST + 1 + size(result);
      case "reverse" -> result instanceof Collection<?> list ? Units.NEW_LIST + 1 + list.size() : 1;
      case "distinct", "sort", "@sortByAssociatedKeys" ->
          Units.NEW_LIST + 1 + 2 * size(argument(call, 0)) * size(argument(call, 0));
      case "@in" -> argument(call, 1) instanceof Collection<?> list ? list.size() : 1;
      case "_+_" -> result instanceof String || result instanceof CelByteString ? characters(size(result)) : 1;
      case "_==_", "_!=_", "_<_", "_<=_", "_>_", "_>=_" ->
          characters(Math.min(size(argument(call, 0)), size(argument(call, 1))));
      default -> 1;
    };
  }

  /** Returns the value of an argument. The receiver, if any, has index 0. */
  private @Nullable Object argument(CelExpr.CelCall call, int index) {
    int own = call.target().isPresent() ? index - 1 : index;
    var expr = own < 0 ? call.target().orElseThrow() : own < call.args().size() ? call.args().get(own) : null;
    return expr == null ? null : values.get(expr.id());
  }

  /** Returns the cost of comparing all pairs of items. */
  private long pairs(CelExpr.CelCall call) {
    return LongMath.saturatedMultiply(size(argument(call, 0)), size(argument(call, 1)));
  }

  private static long characters(long count) {
    return (long) Math.ceil(count * Units.CHARACTER);
  }

  private static long size(@Nullable Object value) {
    return switch (value) {
      case String text -> text.length();
      case CelByteString bytes -> bytes.size();
      case Collection<?> list -> list.size();
      case Map<?, ?> map -> map.size();
      case null, default -> 1;
    };
  }

  private static long traversal(@Nullable Object value) {
    visit();
    return switch (value) {
      case Collection<?> list -> list.stream().mapToLong(Meter::traversal).sum();
      case Map<?, ?> map -> map.entrySet().stream()
          .mapToLong(entry -> traversal(entry.getKey()) + traversal(entry.getValue())).sum();
      case String text -> (long) (text.length() * Units.CHARACTER);
      case null, default -> 1;
    };
  }
}
