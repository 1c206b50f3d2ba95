package dev.keelson.raft;

/** For tests in which changes of leadership concern nobody outside the replica. */
public final class NoListener implements LeadershipListener {
  @Override
  public void elected(long term) {}

  @Override
  public void leadershipLost() {}
}
