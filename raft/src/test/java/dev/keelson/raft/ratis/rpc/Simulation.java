package dev.keelson.raft.ratis.rpc;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Runs five {@link SimulatedMember}s on one thread. A seed decides every step: which thread of which member runs, where
 * it is preempted, and which messages are lost, repeated or overtaken.
 */
final class Simulation {
  private static final int MEMBERS = 5;
  private static final int STEPS = 20_000;
  private static final int PREEMPTED_MAX = 2;

  final SplittableRandom random;
  final List<SimulatedMember> members = new ArrayList<>();
  /** The entries that any member has ever committed. */
  final List<LogEntryProto> committed = new ArrayList<>();
  private final List<String> trace = new ArrayList<>();
  private int preempted;
  private int steps;

  private Simulation(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Returns what happened, or fails at the first step that breaks an invariant. */
  static List<String> run(long seed) {
    Simulation simulation = new Simulation(seed);
    for (int i = 0; i < MEMBERS; i++) {
      simulation.members.add(new SimulatedMember(simulation, RaftPeerId.valueOf("m" + i)));
    }
    simulation.members.forEach(SimulatedMember::start);
    while (simulation.steps < STEPS) {
      simulation.step();
      simulation.members.forEach(SimulatedMember::assertNothingIsForgotten);
    }
    return simulation.trace;
  }

  /** Sometimes lets other threads run before the caller continues, and rarely for as long as an election takes. */
  void preempt() {
    if (steps > 0 && preempted < PREEMPTED_MAX && oneIn(20)) {
      preempted++;
      for (int left = random.nextInt(oneIn(10) ? 300 : 10); left > 0; left--) {
        step();
      }
      preempted--;
    }
  }

  boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  SimulatedMember anyMember() {
    return members.get(random.nextInt(MEMBERS));
  }

  void record(RaftPeerId member, String event) {
    trace.add(steps + " " + member + " " + event);
  }

  void check(boolean invariant, String violation) {
    if (!invariant) {
      throw new AssertionError(violation + ", after " + trace.subList(Math.max(0, trace.size() - 20), trace.size()));
    }
  }

  /** Leaders have more to do, so they get more steps. */
  private void step() {
    steps++;
    members.stream().filter(member -> member.ratis.leads && oneIn(3)).findFirst().orElseGet(this::anyMember).step();
  }
}
