package dev.keelson.orchestrator.rules.device;

import dev.keelson.orchestrator.rules.check.Check;
import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import java.util.HashSet;

/** Checks of the lists in this API group, all of which have a maximum size. */
final class Lists {
  private Lists() {}

  static void bounded(FieldValue list, int itemsMax, Check item) {
    list.items().forEach(item::on);
    limit(list, itemsMax);
  }

  static void limit(FieldValue collection, int itemsMax) {
    if (collection.size() > itemsMax) {
      collection.tooMany(itemsMax);
    }
  }

  /** No two items have the same value in the field {@code key}. */
  static void keyed(FieldValue list, int itemsMax, String key, Check item) {
    bounded(list, itemsMax, item);
    var seen = new HashSet<String>();
    list.items().stream().map(each -> each.at(key)).filter(name -> !seen.add(name.text()))
        .forEach(FieldValue::duplicate);
  }

  static void distinct(FieldValue list, int itemsMax, Check item) {
    bounded(list, itemsMax, item);
    Values.unique(list);
  }
}
