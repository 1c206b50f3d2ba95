package dev.keelson.api.etcd.v2.auth;

import dev.keelson.base.GoJson;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * A list of role names or key patterns.
 *
 * @param given whether there is a list at all: Go writes a nil slice as null, which clients can see
 */
record NameList(List<String> list, boolean given) {
  static final NameList NONE = new NameList(List.of(), false);

  NameList {
    list = List.copyOf(list);
  }

  static NameList of(Collection<String> names) {
    return new NameList(List.copyOf(names), true);
  }

  boolean isEmpty() {
    return list.isEmpty();
  }

  /** Adds names, sorted; the callback gets those that are already there. */
  NameList with(NameList more, Consumer<String> onDuplicate) {
    var all = new TreeSet<>(list);
    for (var name : more.list) {
      if (!all.add(name)) {
        onDuplicate.accept(name);
      }
    }
    return of(all);
  }

  /** Removes names; the callback gets those that are not there. */
  NameList without(NameList less, Consumer<String> onMissing) {
    var all = new TreeSet<>(list);
    for (var name : less.list) {
      if (!all.remove(name)) {
        onMissing.accept(name);
      }
    }
    return of(all);
  }

  void write(GoJson json) {
    if (!given) {
      json.literal("null");
      return;
    }
    json.openArray();
    list.forEach(json::text);
    json.closeArray();
  }
}
