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
record Names(List<String> list, boolean given) {
  static final Names NONE = new Names(List.of(), false);

  Names {
    list = List.copyOf(list);
  }

  static Names of(Collection<String> names) {
    return new Names(List.copyOf(names), true);
  }

  boolean isEmpty() {
    return list.isEmpty();
  }

  /** Adds names, sorted; the callback gets those that are already there. */
  Names with(Names more, Consumer<String> twice) {
    var all = new TreeSet<>(list);
    for (var name : more.list) {
      if (!all.add(name)) {
        twice.accept(name);
      }
    }
    return of(all);
  }

  /** Removes names; the callback gets those that are not there. */
  Names without(Names less, Consumer<String> missing) {
    var all = new TreeSet<>(list);
    for (var name : less.list) {
      if (!all.remove(name)) {
        missing.accept(name);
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
