package dev.keelson.bench.campaign.plan;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** Derives a plan from a seed. Kinds are drawn like cards from a deck, so that each occurs before any is repeated. */
public final class Planner {
  /** The expected recovery time after an episode. It only determines how many episodes fit into a plan. */
  static final int RECOVERY_SECONDS = 20;

  private static final List<Integer> DURATIONS = List.of(2, 20, 20, 60, 60);
  private static final List<Integer> LINK_DURATIONS = List.of(1, 2, 20);
  private static final List<Integer> DELAYS = List.of(0, 1, 3, 8, 15);
  private static final List<Role> ROLES = List.of(Role.LEADER, Role.FOLLOWER, Role.HOLDER, Role.SINGLE, Role.FENCED);
  /** Long enough for a boot of the others, and for the replacement of a fenced pod. */
  private static final int STAYS_OFF_SECONDS = 90;
  /** An upgrade takes about half a minute for each machine. */
  private static final List<Integer> UPGRADE_OFFSETS = List.of(0, 0, 15, 30, 60);

  private final SplittableRandom random;
  private final boolean witness;
  private final List<Kind> faults;
  private final List<Kind> operations;
  private final List<Kind> faultDeck = new ArrayList<>();
  private final List<Kind> operationDeck = new ArrayList<>();
  private final List<Episode> episodes = new ArrayList<>();

  private Planner(long seed, boolean witness, Set<Kind> kinds) {
    this.random = new SplittableRandom(seed);
    this.witness = witness;
    faults = new ArrayList<>(kinds.stream().sorted().filter(kind -> kind.scope != Kind.Scope.OPERATION).toList());
    operations = new ArrayList<>(kinds.stream().sorted().filter(kind -> kind.scope == Kind.Scope.OPERATION).toList());
  }

  /** For the same seed, a shorter plan is a prefix of a longer one. */
  public static Plan plan(long seed, int minutes, boolean witness, Set<Kind> kinds) {
    return new Planner(seed, witness, kinds).fill(minutes * 60);
  }

  private Plan fill(int seconds) {
    if (faults.isEmpty()) {
      throw new IllegalArgumentException("name at least one fault besides the operations");
    }
    int blackoutAt = random.nextInt(8);
    for (int left = seconds; left > 0 && !faults.isEmpty(); ) {
      var steps = faults.contains(Kind.POWER) && episodes.size() % 8 == blackoutAt ? blackout() : mixedFaults();
      steps.sort(Comparator.comparingInt(Step::start));
      episodes.add(new Episode(oneOf(ROLES), steps));
      left -= episodes.getLast().seconds() + RECOVERY_SECONDS;
    }
    return new Plan(episodes, witness);
  }

  /** All machines lose power. They return together or one by one, and some may stay off for long. */
  private List<Step> blackout() {
    var steps = new ArrayList<Step>();
    int common = oneOf(List.of(2, 20));
    int late = oneOf(List.of(0, 1, 1, 2));
    for (var machine : shuffled(List.of("a", "b", "c"))) {
      int seconds = steps.size() >= late ? common : steps.isEmpty() ? STAYS_OFF_SECONDS : 30;
      steps.add(new Step(0, seconds, Kind.POWER, machine));
    }
    return steps;
  }

  /** One to three faults, of which each overlaps or follows the one before, and sometimes an operation. */
  private List<Step> mixedFaults() {
    var steps = new ArrayList<Step>();
    int start = 0;
    if (!operations.isEmpty() && random.nextInt(5) < 2) {
      var operation = draw(operationDeck, operations);
      steps.add(placeStep(steps, 0, operation));
      start = oneOf(DELAYS.subList(1, 4)) + (operation == Kind.UPGRADE ? oneOf(UPGRADE_OFFSETS) : 0);
      operations.removeIf(kind -> kind == operation && kind == Kind.UPGRADE);
    }
    for (int count = oneOf(List.of(1, 2, 2, 2, 3)); count > 0 && !faults.isEmpty(); count--) {
      var step = placeStep(steps, start, draw(faultDeck, faults));
      steps.add(step);
      if (Plan.count(episodes, Kind.DISK_DAMAGE) + steps.stream().filter(it -> it.kind() == Kind.DISK_DAMAGE).count()
          == Plan.DAMAGES_MAX) {
        faults.remove(Kind.DISK_DAMAGE);
      }
      boolean overlaps = step.seconds() > 0 && random.nextInt(3) < 2;
      start = overlaps ? step.start() + Math.min(oneOf(DELAYS), step.seconds() - 1) : step.end() + 1 + oneOf(DELAYS);
    }
    return steps;
  }

  /** Chooses a step's machines; the first step hits a. Delays the step while its machine has another fault. */
  private Step placeStep(List<Step> others, int start, Kind kind) {
    var candidates = shuffled(witness && kind.needsNode() ? List.of("a", "b") : List.of("a", "b", "c"));
    if (others.isEmpty() || random.nextInt(3) == 0) {
      Collections.swap(candidates, candidates.indexOf("a"), random.nextInt(Math.max(kind.machines, 1)));
    }
    var machines = String.join("", candidates.subList(0, kind.machines));
    int seconds = !kind.hasDuration() ? 0 : switch (kind) {
      case LINK -> oneOf(LINK_DURATIONS);
      case FLAP -> 40;
      case DISK_DAMAGE -> 20;
      default -> oneOf(DURATIONS);
    };
    for (int at = start; ; at++) {
      var step = new Step(at, seconds, kind, machines);
      if (others.stream().noneMatch(step::conflictsWith)) {
        return step;
      }
    }
  }

  private Kind draw(List<Kind> deck, List<Kind> all) {
    if (deck.isEmpty()) {
      deck.addAll(shuffled(all));
    }
    return deck.removeLast();
  }

  private <T> List<T> shuffled(List<T> values) {
    var copy = new ArrayList<>(values);
    Collections.shuffle(copy, random);
    return copy;
  }

  private <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
