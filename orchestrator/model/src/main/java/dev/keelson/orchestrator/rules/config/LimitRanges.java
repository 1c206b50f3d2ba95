package dev.keelson.orchestrator.rules.config;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.fields.core.v1.LimitRangeField;
import dev.keelson.orchestrator.rules.fields.core.v1.LimitRangeItemField;
import dev.keelson.orchestrator.value.Labels;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Validates limit ranges: the order of min, default request, default and max for each resource. */
final class LimitRanges {
  private static final Set<String> TYPES = Set.of("Pod", "Container", "PersistentVolumeClaim");

  private LimitRanges() {}

  static void check(LimitRangeField range) {
    var types = new HashSet<String>();
    for (var limit : range.spec().limits()) {
      type(limit.type());
      if (!types.add(limit.type().text())) {
        limit.type().duplicate();
      }
      names(limit);
      var resources = new TreeSet<String>();
      amounts(limit).forEach(list -> resources.addAll(list.keys()));
      resources.forEach(name -> order(limit, name));
    }
  }

  private static List<FieldValue> amounts(LimitRangeItemField limit) {
    return List.of(
        limit.max(), limit.min(), limit.defaultValue(), limit.defaultRequest(), limit.maxLimitRequestRatio());
  }

  private static void type(FieldValue type) {
    var problems = Labels.keyErrors(type.text());
    type.invalid(problems);
    if (problems.isEmpty() && !type.text().contains("/") && !TYPES.contains(type.text())) {
      type.invalid("must be a standard limit type or fully qualified");
    }
  }

  private static void names(LimitRangeItemField limit) {
    var isPodOrContainer = Set.of("Pod", "Container").contains(limit.type().text());
    for (var list : amounts(limit)) {
      if (limit.type().is("Pod") && list.fieldName().startsWith("default")) {
        if (!list.blank()) {
          list.forbidden("may not be specified when `type` is 'Pod'");
        }
        continue;
      }
      for (var name : list.keys()) {
        if (isPodOrContainer) {
          Amounts.containerResource(name, list.key(name));
        } else {
          Amounts.resource(name, list.key(name));
        }
      }
    }
    if (limit.type().is("PersistentVolumeClaim") && !limit.min().key("storage").present()
        && !limit.max().key("storage").present()) {
      limit.pseudoField("limits")
          .required("either minimum or maximum storage value is required, but neither was provided");
    }
  }

  private static void order(LimitRangeItemField limit, String name) {
    var min = limit.min().key(name);
    var max = limit.max().key(name);
    // For a pod, defaults are refused whatever their values.
    var defaults = limit.type().is("Pod") ? limit.with(MissingNode.getInstance()) : limit;
    var defaultLimit = defaults.defaultValue().key(name);
    var request = defaults.defaultRequest().key(name);
    checkNotGreater(min, max, min, "min value", "max value");
    checkNotGreater(min, request, request, "min value", "default request value");
    checkNotGreater(request, max, request, "default request value", "max value");
    checkNotGreater(request, defaultLimit, request, "default request value", "default limit value");
    checkNotGreater(min, defaultLimit, min.shownAs(defaultLimit), "min value", "default value");
    checkNotGreater(defaultLimit, max, max.shownAs(defaultLimit), "default value", "max value");
    var ratio = limit.maxLimitRequestRatio().key(name);
    Amounts.of(ratio).filter(amount -> amount.amount().compareTo(BigDecimal.ONE) < 0)
        .ifPresent(amount -> ratio.invalid("ratio " + ratio.text() + " is less than 1"));
    if (!limit.legacyRules() && Stream.of(min, max, ratio).allMatch(FieldValue::present)) {
      double ratioMax = thousandths(max) / thousandths(min);
      if (thousandths(ratio) / 1000 > ratioMax) {
        ratio.invalid(String.format(Locale.ROOT, "ratio %s is greater than max/min = %f", ratio.text(), ratioMax));
      }
    }
    if (!Amounts.mayBeOvercommitted(name) && Amounts.compare(defaultLimit, request) != 0) {
      request.invalid("default value " + defaultLimit.text() + " must equal to defaultRequest value " + request.text()
          + " in " + name);
    }
  }

  /** Returns milli-units, which are integers, so that 300m / 100m is exactly 3. */
  private static double thousandths(FieldValue amount) {
    return Amounts.of(amount).map(quantity -> quantity.amount().movePointRight(3).doubleValue()).orElse(0.0);
  }

  private static void checkNotGreater(FieldValue less, FieldValue more, FieldValue blamed, String lessName,
      String moreName) {
    if (Amounts.compare(less, more) > 0) {
      blamed.invalid(lessName + " " + less.text() + " is greater than " + moreName + " " + more.text());
    }
  }
}
