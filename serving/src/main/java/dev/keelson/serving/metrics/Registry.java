package dev.keelson.serving.metrics;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** All metrics of a member, sorted by name. Immutable. */
public final class Registry {
  public static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

  private final List<Family> families;

  public Registry(Collection<Family> families) {
    var byName = new TreeMap<String, Family>();
    for (var family : families) {
      if (byName.put(family.name(), family) != null) {
        throw new IllegalArgumentException("duplicate metric name: " + family.name());
      }
    }
    this.families = List.copyOf(byName.values());
  }

  /** Renders the body of /metrics. May block, because some values are read from the store and from /proc. */
  public byte[] render() {
    return Exposition.text(families).getBytes(StandardCharsets.UTF_8);
  }
}
