package dev.keelson.orchestrator.cel;

import com.google.common.primitives.UnsignedLong;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.common.values.CelByteString;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Functions for lists (apiserver's cel/library/lists). */
final class ListFunctions {
  @SuppressWarnings("rawtypes") // the language knows a value's class, not what is in it
  private static final ValueType<List> LIST = new ValueType<>(ListType.create(SimpleType.DYN), List.class);

  private static final ValueType<Object> ANY = new ValueType<>(SimpleType.DYN, Object.class);

  private ListFunctions() {}

  static void add(Functions functions) {
    functions
        .member("isSorted", SimpleType.BOOL, LIST, ListFunctions::isSorted)
        .member("sum", SimpleType.DYN, LIST, ListFunctions::sum)
        .member("min", SimpleType.DYN, LIST, list -> extreme(list, "min", -1))
        .member("max", SimpleType.DYN, LIST, list -> extreme(list, "max", 1))
        .member("indexOf", SimpleType.INT, LIST, ANY, (list, item) -> (long) indexesOf(list, item).min().orElse(-1))
        .member("lastIndexOf", SimpleType.INT, LIST, ANY, (list, item) -> (long) indexesOf(list, item).max()
            .orElse(-1));
  }

  private static IntStream indexesOf(List<?> list, Object item) {
    return IntStream.range(0, list.size()).filter(i -> Equality.same(list.get(i), item));
  }

  private static Object sum(List<?> list) {
    return list.stream().map(Object.class::cast).reduce(ListFunctions::plus).orElse(0L);
  }

  private static Object plus(Object one, Object other) {
    return switch (one) {
      case Long left when other instanceof Long right -> Math.addExact(left, right);
      case UnsignedLong left when other instanceof UnsignedLong right ->
          UnsignedLong.valueOf(left.bigIntegerValue().add(right.bigIntegerValue()));
      case Number left when other instanceof Number right -> left.doubleValue() + right.doubleValue();
      case Duration left when other instanceof Duration right -> left.plus(right);
      default -> throw new IllegalArgumentException("no such overload: sum() needs numbers or durations");
    };
  }

  private static boolean isSorted(List<?> list) {
    return IntStream.range(1, list.size()).allMatch(i -> compare(list.get(i - 1), list.get(i)) <= 0);
  }

  private static Object extreme(List<?> list, String name, int sign) {
    return list.stream().map(Object.class::cast).reduce((one, other) -> sign * compare(one, other) >= 0 ? one : other)
        .orElseThrow(() -> new IllegalArgumentException(name + " called on empty list"));
  }

  private static int compare(Object one, Object other) {
    return switch (one) {
      case Long left when other instanceof Long right -> left.compareTo(right);
      case UnsignedLong left when other instanceof UnsignedLong right -> left.compareTo(right);
      case Number left when other instanceof Number right -> Double.compare(left.doubleValue(), right.doubleValue());
      case String left when other instanceof String right ->
          Arrays.compare(left.codePoints().toArray(), right.codePoints().toArray());
      case CelByteString left when other instanceof CelByteString right ->
          Arrays.compareUnsigned(left.toByteArray(), right.toByteArray());
      case Boolean left when other instanceof Boolean right -> left.compareTo(right);
      case Duration left when other instanceof Duration right -> left.compareTo(right);
      case Instant left when other instanceof Instant right -> left.compareTo(right);
      default -> throw new IllegalArgumentException("no such overload: the list's items are not comparable");
    };
  }
}
