package dev.keelson.agent.eviction;

import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;
import java.util.Optional;

/** An amount of a resource: {@code percent} of the capacity or, if that is 0, {@code quantity}. */
public record Amount(Quantity quantity, BigDecimal percent) {
  static final Amount ZERO = new Amount(Quantity.ZERO, BigDecimal.ZERO);

  private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

  /** Parses {@code 100Mi} or {@code 7.5%}; empty if the text is neither, or negative. */
  static Optional<Amount> parse(String text) {
    if (text.matches("(\\d+\\.?\\d*|\\.\\d+)%")) {
      return Optional.of(new BigDecimal(text.substring(0, text.length() - 1)))
          .filter(percent -> percent.compareTo(HUNDRED) <= 0).map(percent -> new Amount(Quantity.ZERO, percent));
    }
    try {
      return Optional.of(Quantity.parse(text)).filter(quantity -> quantity.compareTo(Quantity.ZERO) >= 0)
          .map(quantity -> new Amount(quantity, BigDecimal.ZERO));
    } catch (InvalidValue _) {
      return Optional.empty();
    }
  }

  boolean isHundredPercent() {
    return percent.compareTo(HUNDRED) == 0;
  }

  Quantity resolve(long capacity) {
    long share = BigDecimal.valueOf(capacity).multiply(percent).movePointLeft(2).longValue();
    return percent.signum() > 0 ? new Quantity(BigDecimal.valueOf(share), Quantity.Form.BINARY) : quantity;
  }

  String text() {
    return percent.signum() > 0 ? percent.toPlainString() + "%" : quantity.text();
  }
}
