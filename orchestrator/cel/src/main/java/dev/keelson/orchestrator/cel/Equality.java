package dev.keelson.orchestrator.cel;

import com.google.common.collect.ImmutableList;
import dev.cel.common.CelOptions;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.ConcatenatedListView;
import dev.cel.runtime.RuntimeEquality;
import dev.cel.runtime.RuntimeHelpers;
import dev.cel.runtime.standard.AddOperator.AddOverload;
import dev.cel.runtime.standard.EqualsOperator.EqualsOverload;
import dev.cel.runtime.standard.InOperator.InOverload;
import dev.cel.runtime.standard.NotEqualsOperator.NotEqualsOverload;
import dev.keelson.orchestrator.cel.cost.Meter;
import dev.keelson.orchestrator.value.Quantity;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code ==}, {@code in} and {@code +}, also for the values that CEL does not know, such as unordered lists. */
final class Equality {
  private static final RuntimeEquality STANDARD =
      RuntimeEquality.create(RuntimeHelpers.create(), CelOptions.current().build());

  private Equality() {}

  /** Whether {@link #bindings} replaces this standard overload. */
  static boolean replaces(Object overload) {
    return overload instanceof EqualsOverload || overload instanceof NotEqualsOverload
        || overload instanceof AddOverload || overload instanceof InOverload;
  }

  static List<CelFunctionBinding> bindings() {
    return Stream.of(
        CelFunctionBinding.fromOverloads("_==_",
            CelFunctionBinding.from("equals", Object.class, Object.class, Equality::same)),
        CelFunctionBinding.fromOverloads("_!=_",
            CelFunctionBinding.from("not_equals", Object.class, Object.class, (one, other) -> !same(one, other))),
        CelFunctionBinding.fromOverloads("@in",
            CelFunctionBinding.from("in_list", Object.class, List.class, Equality::isItem),
            CelFunctionBinding.from("in_map", Object.class, Map.class, Equality::isKey)),
        CelFunctionBinding.fromOverloads("_+_", Stream.of(AddOverload.values()).map(Equality::addition).toList()))
        .flatMap(Collection::stream).toList();
  }

  private static CelFunctionBinding addition(AddOverload overload) {
    return overload == AddOverload.ADD_LIST
        ? CelFunctionBinding.from("add_list", Collection.class, Collection.class, Equality::joined)
        : overload.newFunctionBinding(CelOptions.current().build(), STANDARD);
  }

  private static boolean isItem(Object item, List<?> list) {
    return list.stream().anyMatch(each -> same(item, each));
  }

  private static boolean isKey(Object key, Map<?, ?> map) {
    return map instanceof Domains ? map.containsKey(key) : STANDARD.findInMap(map, key).isPresent();
  }

  static boolean same(Object one, Object other) {
    Meter.visit();
    return switch (one) {
      case UnorderedList list -> other instanceof Collection<?> items && list.hasSameItems(items);
      case Collection<?> list -> other instanceof Collection<?> items && sameItems(list, items);
      case Map<?, ?> map -> other instanceof Map<?, ?> members && map.size() == members.size()
          && map.entrySet().stream().allMatch(entry -> STANDARD.findInMap(members, entry.getKey())
              .filter(value -> same(entry.getValue(), value)).isPresent());
      case Optional<?> value -> other instanceof Optional<?> another && value.isPresent() == another.isPresent()
          && (value.isEmpty() || same(value.get(), another.get()));
      case Quantity amount -> other instanceof Quantity another && amount.compareTo(another) == 0;
      default -> STANDARD.objectEquals(one, other);
    };
  }

  private static boolean sameItems(Collection<?> list, Collection<?> others) {
    var other = others.iterator();
    return list.size() == others.size() && list.stream().allMatch(item -> same(item, other.next()));
  }

  private static List<Object> joined(Collection<?> list, Collection<?> more) {
    if (list instanceof UnorderedList known) {
      Meter.countItems((long) known.size() + more.size());
      return known.merge(more);
    }
    if (list instanceof ConcatenatedListView<?>) {
      // The accumulator of a macro such as map, which the library expects to be extended in place.
      @SuppressWarnings("unchecked") // it holds any value
      var accumulator = (List<Object>) list;
      accumulator.addAll(more);
      return accumulator;
    }
    Meter.countItems((long) list.size() + more.size());
    return ImmutableList.builder().addAll(list).addAll(more).build();
  }
}
