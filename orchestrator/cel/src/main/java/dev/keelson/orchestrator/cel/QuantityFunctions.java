package dev.keelson.orchestrator.cel;

import dev.cel.common.types.CelType;
import dev.cel.common.types.OpaqueType;
import dev.cel.common.types.SimpleType;
import dev.keelson.orchestrator.cel.Functions.ValueType;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;

/** Functions for resource quantities (apiserver's cel/library/quantity). */
final class QuantityFunctions {
  private static final CelType QUANTITY = OpaqueType.create("kubernetes.Quantity");
  private static final ValueType<Quantity> SELF = new ValueType<>(QUANTITY, Quantity.class);
  private static final ValueType<String> TEXT = new ValueType<>(SimpleType.STRING, String.class);
  private static final ValueType<Long> INT = new ValueType<>(SimpleType.INT, Long.class);

  private QuantityFunctions() {}

  static void add(Functions functions) {
    functions
        .global("isQuantity", SimpleType.BOOL, TEXT, QuantityFunctions::isQuantity)
        .global("quantity", QUANTITY, TEXT, QuantityFunctions::quantity)
        .global("sign", SimpleType.INT, SELF, quantity -> (long) quantity.amount().signum())
        .member("sign", SimpleType.INT, SELF, quantity -> (long) quantity.amount().signum())
        .member("isInteger", SimpleType.BOOL, SELF, QuantityFunctions::isInteger)
        .member("asInteger", SimpleType.INT, SELF, QuantityFunctions::asInteger)
        .member("asApproximateFloat", SimpleType.DOUBLE, SELF, quantity -> quantity.amount().doubleValue())
        .member("add", QUANTITY, SELF, SELF, Quantity::plus)
        .member("add", QUANTITY, SELF, INT, (quantity, more) -> quantity.plus(whole(more)))
        .member("sub", QUANTITY, SELF, SELF, Quantity::minus)
        .member("sub", QUANTITY, SELF, INT, (quantity, less) -> quantity.minus(whole(less)))
        .member("compareTo", SimpleType.INT, SELF, SELF, (one, other) -> (long) one.compareTo(other))
        .member("isGreaterThan", SimpleType.BOOL, SELF, SELF, (one, other) -> one.compareTo(other) > 0)
        .member("isLessThan", SimpleType.BOOL, SELF, SELF, (one, other) -> one.compareTo(other) < 0);
  }

  private static Quantity whole(long number) {
    return new Quantity(BigDecimal.valueOf(number), Quantity.Form.DECIMAL);
  }

  private static boolean isInteger(Quantity quantity) {
    try {
      var _ = quantity.amount().longValueExact();
      return true;
    } catch (ArithmeticException fraction) {
      return false;
    }
  }

  private static long asInteger(Quantity quantity) {
    if (!isInteger(quantity)) {
      throw new IllegalArgumentException("cannot convert value to integer");
    }
    return quantity.amount().longValueExact();
  }

  private static boolean isQuantity(String text) {
    try {
      var _ = quantity(text);
      return true;
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private static Quantity quantity(String text) {
    try {
      return Quantity.parse(text);
    } catch (InvalidValue e) {
      throw new IllegalArgumentException(e.text(), e);
    }
  }
}
