package dev.keelson.orchestrator.controller.node;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** One or two faults that hit a healthy cluster, and its recovery, under the {@link ProgressRules}. */
final class SimulatedEpisode {
  /** A node that returns sooner after its registration counts as new. */
  private static final long SETTLING = 35_000;
  private static final long OVERLAP_MAX = 40_000;
  /** A reset, a quick boot, a slow one, and an outage that outlasts every limit. */
  private static final List<Long> DURATIONS = List.of(2_000L, 20_000L, 60_000L, 120_000L);
  private static final long RECOVERY = 120_000;

  private final FailoverSimulation world;
  private final ProgressRules rules;
  private final List<SimulatedFault> faults = new ArrayList<>();
  private final StringJoiner story = new StringJoiner(", ");
  private long end;

  SimulatedEpisode(long seed, PlantedBug bug) {
    world = new FailoverSimulation(seed, bug);
    world.run(SETTLING);
    world.elect(world.anyMachine());
    rules = new ProgressRules(world);
  }

  /** The fault hits any machine, and in most episodes a random second one follows. */
  void play(SimulatedFault first) {
    plan(first, world.now());
    if (world.random.nextInt(4) > 0) {
      plan(SimulatedFault.OF_EPISODES.get(world.random.nextInt(SimulatedFault.OF_EPISODES.size())),
          world.now() + world.random.nextLong(OVERLAP_MAX));
    }
    if (faults.equals(List.of(SimulatedFault.SHUTDOWN))) {
      rules.expectHandover();
    }
    try {
      while (world.now() < end + RECOVERY) {
        world.run(FailoverSimulation.STEP);
        rules.check();
      }
      rules.checkRecovery(!faults.contains(SimulatedFault.DRAIN) && !faults.contains(SimulatedFault.ROLLOUT));
    } catch (IllegalStateException violation) {
      throw new IllegalStateException(story + "; " + violation.getMessage(), violation);
    }
  }

  private void plan(SimulatedFault fault, long from) {
    var machine = world.anyMachine();
    long until = from + DURATIONS.get(world.random.nextInt(DURATIONS.size()));
    world.at(from, () -> fault.inject(world, machine, until));
    faults.add(fault);
    story.add("%s of %s from %d to %d ms".formatted(fault, machine.name, from, until));
    end = Math.max(end, until);
  }
}
