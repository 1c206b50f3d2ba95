package dev.keelson.orchestrator.rules.device;

import dev.keelson.orchestrator.rules.check.Check;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.ListField;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.HashSet;
import java.util.function.Function;

/** Checks of the lists in this API group, all of which have a maximum size. */
final class Lists {
  private Lists() {}

  static <F extends FieldValue> void bounded(ListField<F> list, int itemsMax, Check<F> item) {
    list.forEach(item::on);
    limit(list, itemsMax);
  }

  static void limit(FieldValue collection, int itemsMax) {
    if (collection.size() > itemsMax) {
      collection.tooMany(itemsMax);
    }
  }

  /** Checks the list, and that no two items have the same value in the field {@code key}. */
  static <F extends FieldValue> void keyed(
      ListField<F> list, int itemsMax, Function<F, FieldValue> key, Check<F> item) {
    bounded(list, itemsMax, item);
    var seen = new HashSet<String>();
    list.stream().map(key).filter(name -> !seen.add(name.text())).forEach(FieldValue::duplicate);
  }

  static void distinct(ListField<FieldValue> list, int itemsMax, Check<FieldValue> item) {
    bounded(list, itemsMax, item);
    Values.unique(list);
  }
}
