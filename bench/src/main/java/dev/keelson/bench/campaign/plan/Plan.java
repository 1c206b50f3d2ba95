package dev.keelson.bench.campaign.plan;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A campaign's episodes, one per line; the cluster must recover after each. {@code witness} refers to m3. */
public record Plan(List<Episode> episodes, boolean witness) {
  /** A server repairs itself at most twice a day, and a role may select the same one each time. */
  static final int DAMAGES_MAX = 2;

  public Plan {
    episodes = List.copyOf(episodes);
    if (episodes.isEmpty()) {
      throw new IllegalArgumentException("the plan has no episode");
    }
    if (witness) {
      steps(episodes).filter(Step::needsThirdNode).findFirst().ifPresent(step -> {
        throw new IllegalArgumentException("'" + step + "' needs a node, but c is the witness");
      });
    }
    if (count(episodes, Kind.UPGRADE) > 1 || count(episodes, Kind.DISK_DAMAGE) > DAMAGES_MAX) {
      throw new IllegalArgumentException("a plan can have one upgrade, and " + DAMAGES_MAX + " times disk-damage");
    }
  }

  /** Ignores empty lines, and those that begin with #. */
  public static Plan parse(String text, boolean witness) {
    return new Plan(text.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .map(Episode::parse).toList(), witness);
  }

  public boolean has(Kind kind) {
    return count(episodes, kind) > 0;
  }

  static long count(List<Episode> episodes, Kind kind) {
    return steps(episodes).filter(step -> step.kind() == kind).count();
  }

  private static Stream<Step> steps(List<Episode> episodes) {
    return episodes.stream().flatMap(episode -> episode.steps().stream());
  }

  @Override
  public String toString() {
    return episodes.stream().map(episode -> episode + "\n").collect(Collectors.joining());
  }
}
