package dev.keelson.raft.read;

import java.util.List;
import java.util.Set;

/** Sends heartbeats to all followers and reports their responses. Thread-safe. */
public interface Heartbeats {
  /** Returns the current connections to the followers, each with its mark at the time of the call. */
  List<Target> targets();

  /** Whether these members, together with this one, are a majority of the voters; of both sets in joint consensus. */
  boolean isMajority(Set<Long> others);

  long commitIndex();

  /** Turns the reporting of responses on or off. Reports cost work on the loop. */
  void reportResponses(boolean on);

  /** The connection to one member. */
  interface Target {
    long memberId();

    /** Returns the identity of the connection, which is reported with each response. */
    Object connection();

    /** Returns the lowest number that a later request can have. */
    long mark();

    void send();
  }
}
