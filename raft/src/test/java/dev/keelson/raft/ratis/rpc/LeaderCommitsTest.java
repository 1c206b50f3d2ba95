package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

final class LeaderCommitsTest {
  @Test
  void half_of_the_voters_are_no_majority() {
    assertEquals(7, LeaderCommits.ofMajority(new long[] {7}));
    assertEquals(-1, LeaderCommits.ofMajority(new long[] {7, -1}));
    assertEquals(5, LeaderCommits.ofMajority(new long[] {7, -1, 5}));
    assertEquals(3, LeaderCommits.ofMajority(new long[] {7, 3, 7, 2}));
    assertEquals(4, LeaderCommits.ofMajority(new long[] {7, 3, 7, 2, 4}));
  }
}
