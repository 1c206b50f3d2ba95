package dev.keelson.bench.campaign.judge;

import static dev.keelson.bench.campaign.judge.Violation.seconds;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Holders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Two machines that outside clients can reach respond for one address only briefly. */
final class HolderRule {
  /** Bridges two ARP requests whose responses were lost. */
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
          var others = run.stream().filter(holders -> !isSplit(holders, history)).toList();
          boolean isExempt = Runs.of(others, Holders::time, GAP).stream()
              .allMatch(part -> part.getLast().time() - part.getFirst().time() <= limits.holders());
          found.add(new Violation(Rule.TWO_HOLDERS, from, last.time(), "the machines %s responded for %s for %s"
              .formatted(last.machines(), last.address(), seconds(last.time() - from)),
              Optional.of(Exemption.SPLIT).filter(_ -> isExempt)));
        }
      }
    }
    return found;
  }

  /** Whether one holder reaches no other node, and each has an endpoint on its side. */
  private static boolean isSplit(Holders holders, History history) {
    return history.between(holders.time(), holders.time()).stream()
        .anyMatch(moment -> holders.machines().stream().anyMatch(moment::isAlone) && haveEndpoints(holders, moment));
  }

  static boolean haveEndpoints(Holders holders, Moment moment) {
    return holders.machines().stream().allMatch(holder -> moment.census().replicas().stream()
        .anyMatch(replica -> holders.app().equals(Optional.of(replica.app())) && moment.reaches(holder, replica)));
  }
}
