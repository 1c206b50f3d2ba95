package dev.keelson.acceptance.kube;

import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** Maps as an informer tells of them: each name with its value now, and all values that it has had. Any thread. */
final class InformerRecorder {
  private final Map<String, String> now = new TreeMap<>();
  private final TreeSet<String> ever = new TreeSet<>();

  /** Those without a value are the cluster's own. */
  synchronized void put(String name, Map<String, String> data) {
    if (data.containsKey("value")) {
      now.put(name, data.get("value"));
      ever.add(name + "=" + data.get("value"));
    }
  }

  synchronized void remove(String name) {
    now.remove(name);
  }

  synchronized Map<String, String> now() {
    return Map.copyOf(now);
  }

  /** Whether the object was seen with this value. */
  synchronized boolean saw(String name, String value) {
    return ever.contains(name + "=" + value);
  }

  @Override
  public synchronized String toString() {
    return now.toString();
  }
}
