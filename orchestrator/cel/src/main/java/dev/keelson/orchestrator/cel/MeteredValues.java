package dev.keelson.orchestrator.cel;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableMap;
import dev.cel.common.values.CelValueConverter;
import dev.cel.common.values.CelValueProvider;
import dev.keelson.orchestrator.cel.cost.Meter;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the structs of an expression, and meters the library's conversions. The library visits everything within
 * every intermediate value, and a list that contains another twice doubles that work at a constant cost.
 */
record MeteredValues(CelValueProvider structs) implements CelValueProvider {
  static final MeteredValues WITHOUT_STRUCTS = new MeteredValues((_, _) -> Optional.empty());

  /** A list or map counts as this many more items: the library visits it again for each level that it is nested in. */
  private static final long CONTAINER_ITEMS = 20;

  private static final CelValueConverter COUNTER = new CelValueConverter() {
    @Override
    public Object toRuntimeValue(Object value) {
      return value;
    }

    @Override
    public Object maybeUnwrap(Object value) {
      // Lists and maps that an expression has created are immutable. Those of its variables are limited by the request.
      switch (value) {
        case ImmutableCollection<?> list -> Meter.countItems(CONTAINER_ITEMS + list.size());
        case ImmutableMap<?, ?> map -> Meter.countItems(CONTAINER_ITEMS + map.size());
        default -> Meter.visit();
      }
      return value;
    }
  };

  @Override
  public Optional<Object> newValue(String type, Map<String, Object> fields) {
    return structs.newValue(type, fields);
  }

  @Override
  public CelValueConverter celValueConverter() {
    return COUNTER;
  }
}
