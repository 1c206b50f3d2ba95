package dev.keelson.api.etcd.ops;

import dev.keelson.serving.http.HttpCall;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Query parameters as sets of non-empty values. */
final class Query {
  private Query() {}

  static Set<String> values(HttpCall call, String name) {
    var values = new LinkedHashSet<>(call.query().getOrDefault(name, List.of()));
    values.remove("");
    return values;
  }
}
