package dev.keelson.raft.wire;

/** The kinds of requests between members. */
public enum Method {
  /** Raft: entries, or a heartbeat. */
  APPEND(0),
  /** Raft: a vote or a pre-vote. */
  VOTE(1),
  /** Raft: the leader no longer has the entries; fetch a checkpoint. */
  ANNOUNCE_CHECKPOINT(2),
  /** Raft: start an election now. */
  STAND(3),
  /** A chunk of proposals for the leader's log. */
  FORWARD(4),
  /** A query for the index that must be applied before a linearizable read. */
  READ_INDEX(5),
  ASK(6),
  /** The leader's state, in many parts. */
  CHECKPOINT(7),
  /** Measures the round-trip time. With one byte, it queries the member's fitness; earlier releases echo that. */
  PROBE(8),
  /** A query whether the sender has run before. */
  REMEMBER(9);

  private static final Method[] BY_NUMBER = values();

  private final int number;

  Method(int number) {
    this.number = number;
  }

  int number() {
    return number;
  }

  /** @throws IllegalArgumentException for a number that this release does not know */
  static Method of(int number) {
    if (number < 0 || number >= BY_NUMBER.length) {
      throw new IllegalArgumentException("a member requested method " + number + ", which this release does not know");
    }
    return BY_NUMBER[number];
  }
}
