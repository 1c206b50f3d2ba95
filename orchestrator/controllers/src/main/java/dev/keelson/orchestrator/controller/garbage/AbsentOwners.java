package dev.keelson.orchestrator.controller.garbage;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** A cache of owners that do not exist. It stays valid, because uids are never reused. Thread-safe. */
final class AbsentOwners {
  /** The same size as in Kubernetes: enough for the owners whose dependents are being collected. */
  private static final int UIDS_MAX = 500;

  /** The full reference that was looked up. The same UID may exist in another namespace. */
  record Absence(String namespace, String kind, String name, String uid) {}

  private final Set<Absence> known = Collections.synchronizedSet(Collections.newSetFromMap(
      new LinkedHashMap<Absence, Boolean>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Absence, Boolean> eldest) {
          return size() > UIDS_MAX;
        }
      }));

  boolean contains(Absence absence) {
    return known.contains(absence);
  }

  void add(Absence absence) {
    known.add(absence);
  }
}
