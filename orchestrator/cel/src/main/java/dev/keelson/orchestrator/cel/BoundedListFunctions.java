package dev.keelson.orchestrator.cel;

import com.google.common.collect.ImmutableList;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.extensions.CelListsExtensions;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import dev.keelson.orchestrator.cel.cost.Meter;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The functions of CEL's lists extension whose result can be far larger than their arguments. The library's own would
 * take all memory before the meter sees the result.
 */
final class BoundedListFunctions {
  static final Set<CelListsExtensions.Function> REPLACED =
      Set.of(CelListsExtensions.Function.RANGE, CelListsExtensions.Function.FLATTEN);

  @SuppressWarnings("rawtypes") // the language knows a value's class, not what is in it
  private static final ValueType<List> LIST = new ValueType<>(ListType.create(SimpleType.DYN), List.class);

  private static final ValueType<Long> INT = new ValueType<>(SimpleType.INT, Long.class);

  private BoundedListFunctions() {}

  static void add(Functions functions) {
    functions
        .global("lists.range", ListType.create(SimpleType.INT), INT, BoundedListFunctions::range)
        .member("flatten", LIST.type(), LIST, list -> flatten(list, 1))
        .member("flatten", LIST.type(), LIST, INT, BoundedListFunctions::flatten);
  }

  private static List<Long> range(long size) {
    return LongStream.range(0, bounded(size)).boxed().collect(ImmutableList.toImmutableList());
  }

  private static List<?> flatten(List<?> list, long depth) {
    if (depth < 0) {
      throw new IllegalArgumentException("level must be non-negative");
    }
    var flat = list;
    long copied = 0;
    for (long level = 0; level < depth && flat.stream().anyMatch(Collection.class::isInstance); level++) {
      copied = bounded(
          copied + flat.stream().mapToLong(item -> item instanceof Collection<?> inner ? inner.size() : 1).sum());
      flat = flat.stream().<Object>flatMap(item -> item instanceof Collection<?> all ? all.stream() : Stream.of(item))
          .collect(ImmutableList.toImmutableList());
    }
    return flat;
  }

  private static long bounded(long size) {
    if (size > Meter.LIMIT) {
      Meter.abort();
    }
    return size;
  }
}
