package dev.keelson.api.etcd.corruption;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import java.util.Collection;

/** What the hashes of the voting members say about this member's data. */
enum Verdict {
  /** A majority has the same data. */
  CONFIRMED,
  /** A majority has other data, and agrees on it. */
  OUTVOTED,
  /** All have responded, and no majority agrees. */
  SPLIT,
  /** Inconclusive: too many members are unreachable, behind, or compacted to another revision. */
  OPEN;

  /**
   * @param own this member's sample, at its newest revision
   * @param others the samples that other voting members have sent for that revision
   * @param voters the number of all voting members
   */
  static Verdict of(HashSample own, boolean isVoter, Collection<HashSample> others, int voters) {
    int majority = voters / 2 + 1;
    var differing = others.stream().filter(other -> differ(own, other)).toList();
    long agreeing = (isVoter ? 1 : 0)
        + others.stream().filter(other -> areComparable(own, other) && !differ(own, other)).count();
    if (agreeing >= majority) {
      return CONFIRMED;
    }
    // A member that lacks the revision has no hash, and counts as equal to the others that lack it.
    var alike = differing.stream().collect(groupingBy(HashSample::hash, counting()));
    if (alike.values().stream().anyMatch(count -> count >= majority)) {
      return OUTVOTED;
    }
    return !differing.isEmpty() && agreeing + differing.size() == voters ? SPLIT : OPEN;
  }

  /** Whether the samples conflict: the hashes differ, or the revisions contradict the applied indexes. */
  private static boolean differ(HashSample own, HashSample other) {
    return (other.appliedIndex() >= own.appliedIndex() && other.revision() < own.revision())
        || (other.appliedIndex() <= own.appliedIndex() && other.revision() > own.revision())
        || (areComparable(own, other) && !other.hash().equals(own.hash()));
  }

  private static boolean areComparable(HashSample own, HashSample other) {
    return other.hash().isPresent() && other.compactedTo() == own.compactedTo();
  }
}
