package dev.keelson.raft.leadership;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** A member's ability to take over from another, as it reports it to its peers. The numbers are the wire format. */
public enum Fitness {
  /** It runs an older release, which echoes the query and would keep sending entries to a member that is aside. */
  UNKNOWN(0),
  READY(1),
  /** It stores entries, but avoids leadership. */
  WITNESS(2),
  DISK_SHORT(3),
  /** It knows no leader, or is a witness that is short of space. */
  UNAVAILABLE(4);

  private final byte number;

  Fitness(int number) {
    this.number = (byte) number;
  }

  public byte[] toBytes() {
    return new byte[] {number};
  }

  public static Fitness of(byte[] bytes) {
    return Arrays.stream(values()).filter(each -> Arrays.equals(each.toBytes(), bytes)).findFirst().orElse(UNKNOWN);
  }

  /** Whether the other voters that respond are a working majority, of which one can lead. */
  static boolean formMajority(Collection<Fitness> others, int voters) {
    return others.contains(READY) && !others.contains(UNKNOWN)
        && others.stream().filter(each -> each == READY || each == WITNESS).count() > voters / 2;
  }

  /** Returns only members that are better leaders than this one, so that leadership never moves back and forth. */
  static Set<Long> successors(Map<Long, Fitness> others, boolean ofWitness) {
    Set<Long> willing = having(others, Set.of(READY, UNKNOWN));
    return (willing.isEmpty() && ofWitness) ? having(others, Set.of(DISK_SHORT)) : willing;
  }

  private static Set<Long> having(Map<Long, Fitness> members, Set<Fitness> wanted) {
    return members.entrySet().stream().filter(each -> wanted.contains(each.getValue())).map(Map.Entry::getKey)
        .collect(Collectors.toUnmodifiableSet());
  }
}
