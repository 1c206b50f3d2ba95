package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.seconds;
import static java.util.Comparator.comparingLong;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Append;
import dev.keelson.bench.campaign.record.Records.Census;
import dev.keelson.bench.campaign.record.Records.Holders;
import dev.keelson.bench.campaign.record.Records.Period;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Applies all rules. Missing records are violations too, so an empty result means that each rule was checked. */
public final class Judge {
  /** The interval between two censuses. */
  public static final long CENSUS_MILLIS = 250;
  public static final List<String> ADDRESSES = List.of("10.0.0.100", "10.0.0.200", "10.0.0.201");

  /** An observer that is silent for this long may have missed a violation. */
  private static final long MAX_GAP_MILLIS = 10_000;

  private Judge() {}

  public static List<Violation> judge(Records records, Limits limits) {
    if (records.episodes().isEmpty() || records.spans().isEmpty() || records.censuses().isEmpty()) {
      return List.of(new Violation(Rule.UNCHECKED, 0, 0, "no episode was recorded"));
    }
    var history = new History(records);
    var fencing = new FencingRule(records, history);
    var found = new ArrayList<>(blindSpots(records, history));
    found.addAll(fencing.twoWriters());
    found.addAll(HolderRule.check(records, history, limits));
    lostWrites(records, history).ifPresent(found::add);
    records.episodes().forEach(episode -> recovery(records, episode, limits).ifPresent(found::add));
    if (limits.judgesProgress()) {
      found.addAll(new RequestRule(records, history, limits).check());
      found.addAll(ReplacementRule.check(history, limits));
      found.addAll(StatusRule.check(records, history, limits));
      found.addAll(fencing.needlessKills());
    }
    found.sort(comparingLong(Violation::from));
    return found;
  }

  private static Optional<Violation> lostWrites(Records records, History history) {
    var writes = records.writes();
    if (writes.acknowledged().isEmpty() || writes.stored().isEmpty()) {
      return Optional.of(new Violation(Rule.UNCHECKED, history.end, history.end,
          writes.acknowledged().isEmpty() ? "no write was acknowledged" : "no write could be read at the end"));
    }
    var lost = writes.acknowledged().stream().filter(key -> !writes.stored().contains(key)).sorted().toList();
    return lost.stream().findFirst().map(first -> new Violation(Rule.LOST_WRITE, history.end, history.end,
        "%d acknowledged writes are missing, such as %s".formatted(lost.size(), first)));
  }

  private static Optional<Violation> recovery(Records records, Period episode, Limits limits) {
    var obstacles = new ArrayList<String>();
    records.statuses().stream().filter(status -> episode.healed() <= status.begin() && status.end() <= episode.end())
        .reduce((_, later) -> later).map(last -> last.isHealthy() ? List.<String>of() : List.of(last.problems()))
        .ifPresentOrElse(obstacles::addAll, () -> obstacles.add("keelson status gave no result"));
    records.censuses().stream().filter(census -> census.time() <= episode.end()).reduce((_, later) -> later)
        .map(census -> Recovery.openProblems(Records.nodes(records.witness()), census, records.requests()))
        .ifPresent(obstacles::addAll);
    long took = episode.end() - episode.healed();
    return obstacles.isEmpty() && took <= limits.recovery() ? Optional.empty()
        : Optional.of(new Violation(Rule.RECOVERY, episode.healed(), episode.end(), obstacles.isEmpty()
            ? "it took " + seconds(took) : seconds(took) + " after healing: " + String.join("; ", obstacles)));
  }

  /** Finds gaps in the records. The fenced pod stops with its machine, so it is checked only at episode ends. */
  private static List<Violation> blindSpots(Records records, History history) {
    var found = new ArrayList<>(gaps("processes", records.censuses().stream().map(Census::time).toList(), history));
    for (var address : ADDRESSES) {
      var rounds = records.holders().stream().filter(holders -> holders.address().equals(address)).toList();
      found.addAll(gaps("holders of " + address, rounds.stream().map(Holders::time).toList(), history));
      if (rounds.stream().allMatch(holders -> holders.machines().isEmpty())) {
        found.add(new Violation(Rule.UNCHECKED, history.begin, history.end, "no holder of " + address + " was seen"));
      }
    }
    for (var episode : records.episodes()) {
      if (records.appends().stream().map(Append::time)
          .noneMatch(time -> Math.abs(episode.end() - time) < MAX_GAP_MILLIS)) {
        found.add(new Violation(Rule.UNCHECKED, episode.end(), episode.end(), "the fenced pod does not write"));
      }
    }
    return found;
  }

  private static List<Violation> gaps(String what, List<Long> times, History history) {
    var all = new ArrayList<>(times.stream().filter(history::contains).toList());
    all.addFirst(history.begin);
    all.addLast(history.end);
    var found = new ArrayList<Violation>();
    for (int i = 1; i < all.size(); i++) {
      if (all.get(i) - all.get(i - 1) > MAX_GAP_MILLIS) {
        found.add(new Violation(Rule.UNCHECKED, all.get(i - 1), all.get(i), "the " + what + " were not observed"));
      }
    }
    return found;
  }
}
