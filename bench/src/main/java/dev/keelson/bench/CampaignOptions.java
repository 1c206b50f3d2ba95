package dev.keelson.bench;

import dev.keelson.base.time.SystemTime;
import dev.keelson.bench.campaign.Campaign;
import dev.keelson.bench.campaign.judge.Limits;
import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.plan.Plan;
import dev.keelson.bench.campaign.plan.Planner;
import dev.keelson.bench.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The command line of the fault campaign, which {@code ./dev bench outages} passes on. */
final class CampaignOptions {
  private static final String USAGE = """
      The fault campaign applies faults in sequences and overlapping, and judges what users see. It exits with 0 only if
      every rule was checked and held. Otherwise it keeps its records. docs/internals/testing.md has the rules.

        --seed=N             Derive the plan from this number.
        --minutes=M          Length of that plan (default: 20). Installing the cluster takes some minutes more.
        --faults=KIND,...    Use only these kinds in it (default: all).
        --plan=FILE          Play the episodes in this file, one a line.
        --episode=TEXT       Play this episode. May be repeated.
        --witness            Make m3 a witness.
        --print              Only print the plan.
        --safety-only        Judge only safety and recovery, with limits that a busy machine meets.
        --deb=FILE           Package to install (default: build one from this checkout).
        --judge=DIRECTORY    Judge the records of an earlier run again.

      The servers get KEELSON_JAVA_OPTS. An episode is ROLE: START[+SECONDS] KIND [MACHINES]; ..., for example:

        leader: 0 rollout; 2+60 partial ab; 20+30 power b

      The role selects the machine a: leader, follower, holder (of a load balancer address), single or fenced (where
      that pod runs), m1 or m2. The others are b and c, in order, so a witness is always c. The kinds are:

      """;

  private CampaignOptions() {}

  /** Returns whether the command has succeeded. */
  static boolean run(List<String> words, Report report) throws IOException, InterruptedException {
    var arguments = new Arguments(words, "campaign");
    if (arguments.takeFlag("--help")) {
      report.document().accept(USAGE + Arrays.stream(Kind.values()).map(kind -> "  %-20s %s"
          .formatted(kind.keyword() + " " + "ab".substring(0, kind.machines), kind.description))
          .collect(Collectors.joining("\n")));
      return true;
    }
    var limits = arguments.takeFlag("--safety-only") ? Limits.SAFETY : Limits.STRICT;
    var records = arguments.value("--judge").map(Path::of);
    if (records.isPresent()) {
      arguments.requireNoneLeft();
      require(Files.isDirectory(records.get()), "--judge: " + records.get() + " is not a directory");
      return Campaign.judge(records.get(), limits, report);
    }
    var plan = plan(arguments);
    boolean prints = arguments.takeFlag("--print");
    var deb = arguments.value("--deb").map(Path::of);
    arguments.requireNoneLeft();
    if (prints) {
      report.document().accept(plan.toString().strip());
      return true;
    }
    require(deb.filter(Files::isRegularFile).isPresent(), "--deb must name a package of Keelson");
    var directory = Files.createDirectories(Path.of("target", "campaigns")).resolve("" + SystemTime.CLOCK.millis());
    return new Campaign(plan, limits, deb.orElseThrow(), directory, report).run();
  }

  static Plan plan(Arguments arguments) throws IOException {
    boolean witness = arguments.takeFlag("--witness");
    var seed = arguments.value("--seed");
    var file = arguments.value("--plan").map(Path::of);
    var episodes = arguments.values("--episode");
    require(List.of(seed.isPresent(), file.isPresent(), !episodes.isEmpty()).stream().filter(it -> it).count() == 1,
        "give one of --seed, --plan and --episode");
    if (seed.isEmpty()) {
      require(arguments.value("--minutes").isEmpty() && arguments.value("--faults").isEmpty(),
          "--minutes and --faults need --seed");
      require(file.filter(path -> !Files.isReadable(path)).isEmpty(), "--plan: cannot read " + file.orElse(null));
      return Plan.parse(file.isPresent() ? Files.readString(file.get()) : String.join("\n", episodes), witness);
    }
    require(seed.get().matches("-?\\d{1,18}"), "--seed must be a number, not " + seed.get());
    int minutes = arguments.number("--minutes", 20);
    require(minutes <= 600, "--minutes must be at most 600");
    Set<Kind> kinds = arguments.value("--faults")
        .map(names -> Arrays.stream(names.split(",", -1)).map(Kind::ofKeyword).collect(Collectors.toSet()))
        .orElse(EnumSet.allOf(Kind.class));
    return Planner.plan(Long.parseLong(seed.get()), minutes, witness, kinds);
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
