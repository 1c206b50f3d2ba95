package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.core.v1.ResourceRequirements;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Memo;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.view.MapView;
import java.math.RoundingMode;

/** The defaults of resource requests, which are rounded to thousandths. */
final class ResourceDefaults {
  private static final int DIGITS_MAX = 3;
  private static final Memo<String> ROUNDED = new Memo<>(ResourceDefaults::rounded);

  private ResourceDefaults() {}

  static void requirements(ResourceRequirements resources) {
    round(resources.limits());
    round(resources.requests());
  }

  static void round(MapView<Quantity> amounts) {
    if (!amounts.isEmpty()) {
      var texts = amounts.texts();
      texts.forEach((name, text) -> texts.put(name, ROUNDED.of(text)));
    }
  }

  static void addMissing(MapView<Quantity> amounts, MapView<Quantity> defaults) {
    defaults.texts().forEach(amounts.texts()::putIfAbsent);
  }

  /** Rounds up to thousandths. Decoding has already rejected invalid quantities. */
  private static String rounded(String text) {
    try {
      var quantity = Quantity.parse(text);
      return quantity.amount().stripTrailingZeros().scale() <= DIGITS_MAX
          ? quantity.text()
          : new Quantity(quantity.amount().setScale(DIGITS_MAX, RoundingMode.UP), quantity.form()).text();
    } catch (InvalidValue notAnAmount) {
      return text;
    }
  }
}
