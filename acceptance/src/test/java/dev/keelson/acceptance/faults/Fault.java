package dev.keelson.acceptance.faults;

import dev.keelson.acceptance.machine.Link;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Something that goes wrong, or that operators do. Rank 0 is who leads when it begins, 1 and 2 are the others. */
sealed interface Fault {
  /** SIGKILL, and a start when it is over. */
  record Kill(Set<Integer> ranks) implements Fault {}

  /** The same, and what was not forced to disk is gone. */
  record PowerCut(Set<Integer> ranks) implements Fault {}

  /** SIGSTOP, then SIGCONT. */
  record Freeze(int rank) implements Fault {}

  /** Links, each of one direction, over which nothing comes: every shape of a partition. */
  record Partition(Set<Link> cut) implements Fault {}

  /** Of all packets between members. */
  record Loss(int percent) implements Fault {}

  /** What members send waits in a queue. */
  record SlowLinks(int kilobits) implements Fault {}

  /** Not a byte is left. */
  record FullDisk(int rank) implements Fault {}

  /** Reads and writes fail while the member runs; what was not forced is gone. */
  record BrokenDisk(int rank) implements Fault {}

  /** Writes wait. */
  record StalledDisk(int rank) implements Fault {}

  /** The wall clock is set that far ahead, or back, and is right again when it is over. */
  record ClockJump(Set<Integer> ranks, Duration by) implements Fault {}

  /** An empty one comes in its place. The member has to refuse it, to be removed, and to join as a new one. */
  record ReplacedDisk(int rank) implements Fault {}

  /** Of all that every watch has seen. */
  record Compaction() implements Fault {}

  /** A client takes a snapshot. */
  record Backup(int rank) implements Fault {}

  /** A rolling restart of all members with these flags. */
  record OtherFlags(List<String> flags) implements Fault {}
}
