package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.seconds;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Holders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Checks that two machines respond to ARP requests for the same address only briefly. */
final class HolderRule {
  /** The longest gap within one conflict. It allows for two lost ARP responses. */
  private static final long GAP = 1_750;

  private HolderRule() {}

  static List<Violation> check(Records records, History history, Limits limits) {
    var found = new ArrayList<Violation>();
    var byAddress = records.holders().stream().filter(holders -> holders.machines().size() > 1)
        .collect(groupingBy(Holders::address, TreeMap::new, toList()));
    for (var conflicts : byAddress.values()) {
      for (var run : Runs.of(conflicts, Holders::time, GAP)) {
        long from = run.getFirst().time();
        var last = run.getLast();
        if (last.time() - from > limits.holders()) {
          found.add(new Violation(Rule.TWO_HOLDERS, from, last.time(), "the machines %s responded for %s for %s"
              .formatted(last.machines(), last.address(), seconds(last.time() - from)),
              exemption(run, history, limits)));
        }
      }
    }
    return found;
  }

  private static Optional<Exemption> exemption(List<Holders> run, History history, Limits limits) {
    var unsplit = run.stream().filter(holders -> !isSplit(holders, history)).toList();
    if (areBrief(unsplit, limits)) {
      return Optional.of(Exemption.SPLIT);
    }
    return Optional.of(Exemption.HANG)
        .filter(_ -> areBrief(unsplit.stream().filter(holders -> !isHung(holders, history)).toList(), limits));
  }

  private static boolean areBrief(List<Holders> conflicts, Limits limits) {
    return Runs.of(conflicts, Holders::time, GAP).stream()
        .allMatch(part -> part.getLast().time() - part.getFirst().time() <= limits.holders());
  }

  /** Whether a hung machine explains the conflict: its kernel responds for an address that its agent cannot release. */
  private static boolean isHung(Holders holders, History history) {
    return history.between(holders.time(), holders.time()).stream()
        .anyMatch(moment -> holders.machines().stream().filter(node -> !moment.has(node, Kind.HANG)).count() < 2);
  }

  /** Whether one holder reaches no other node, and each has an endpoint on its side. */
  private static boolean isSplit(Holders holders, History history) {
    return history.between(holders.time(), holders.time()).stream()
        .anyMatch(moment -> holders.machines().stream().anyMatch(moment::isAlone) && haveEndpoints(holders, moment));
  }

  static boolean haveEndpoints(Holders holders, ObservedState moment) {
    return holders.machines().stream().allMatch(holder -> moment.census().replicas().stream()
        .anyMatch(replica -> holders.app().equals(Optional.of(replica.app())) && moment.reaches(holder, replica)));
  }
}
