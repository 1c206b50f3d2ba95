package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.value.Quantity;
import java.math.BigDecimal;

/** Formats amounts of resources as in a pod's requests. */
public final class Amount {
  private static final long MEBIBYTE = 1 << 20;
  private static final long MILLI_PER_CPU = 1000;

  private Amount() {}

  static String label(String resource) {
    return resource.equals("cpu") ? "CPU" : resource;
  }

  /** Formats an amount with its resource: "64 CPUs", "1500m CPU" or "2Gi memory". */
  public static String withLabel(String resource, long amount) {
    boolean plural = resource.equals("cpu") && amount % MILLI_PER_CPU == 0 && amount != MILLI_PER_CPU;
    return text(resource, amount) + " " + label(resource) + (plural ? "s" : "");
  }

  /** Formats an amount without rounding. {@code cpu} is in thousandths. */
  static String text(String resource, long amount) {
    if (resource.equals("cpu")) {
      return amount % MILLI_PER_CPU == 0 ? Long.toString(amount / MILLI_PER_CPU) : amount + "m";
    }
    var form = isBytes(resource) && amount % 1_000_000 != 0 ? Quantity.Form.BINARY : Quantity.Form.DECIMAL;
    return new Quantity(BigDecimal.valueOf(amount), form).text();
  }

  /** Rounds bytes down to whole mebibytes, so that a request of this size still fits. */
  public static long roundDown(String resource, long amount) {
    return isBytes(resource) && amount > MEBIBYTE ? amount - amount % MEBIBYTE : amount;
  }

  /** Rounds bytes up to whole mebibytes, so that freeing this much is enough. */
  static long roundUp(String resource, long amount) {
    return isBytes(resource) ? Math.ceilDiv(amount, MEBIBYTE) * MEBIBYTE : amount;
  }

  private static boolean isBytes(String resource) {
    return resource.equals("memory") || resource.equals("ephemeral-storage") || resource.startsWith("hugepages-");
  }
}
