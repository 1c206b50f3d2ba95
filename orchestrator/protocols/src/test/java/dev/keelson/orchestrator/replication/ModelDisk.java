package dev.keelson.orchestrator.replication;

import dev.keelson.orchestrator.volume.data.Replica;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** A copy's files in the simulation. Its data is the set of the writes that it has. */
final class ModelDisk {
  final Replica.Endpoint endpoint;
  final BitSet writes = new BitSet();
  /** DRBD's generations of the data, the current one last; none for a blank disk. */
  final List<Integer> generations = new ArrayList<>();
  long bytes;
  boolean isInconsistent = true;
  boolean wasPrimaryAtCrash;
  boolean wasAttached;
  boolean writesAlone;

  ModelDisk(Replica.Endpoint endpoint, long bytes) {
    this.endpoint = endpoint;
    this.bytes = bytes;
  }

  /** Whether the other disk continues this one's history. */
  boolean isOlderThan(ModelDisk other) {
    return generations.size() < other.generations.size()
        && other.generations.subList(0, generations.size()).equals(generations);
  }

  void copyFrom(ModelDisk source) {
    writes.clear();
    writes.or(source.writes);
    generations.clear();
    generations.addAll(source.generations);
    isInconsistent = false;
    wasPrimaryAtCrash = false;
    source.wasPrimaryAtCrash = false;
  }
}
