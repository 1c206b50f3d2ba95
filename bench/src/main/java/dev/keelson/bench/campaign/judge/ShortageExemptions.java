package dev.keelson.bench.campaign.judge;

import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.Span;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the exemption for a shortage of replicas that has lasted longer than {@link ReplacementRule} allows. */
final class ShortageExemptions {
  private static final long HUNG_STATELESS = 350_000;
  /** If the scheduler has chosen the hung node, that node must be fenced too. */
  private static final long SECOND_FENCING = 35_000;
  private static final long FENCING = 33_000;
  private static final long STALL_REPORT = 25_000;
  private static final long RETRANSMISSIONS = 15_000;

  private ShortageExemptions() {}

  /** After a hang ends, the normal limit applies again. */
  static Optional<Exemption> of(List<ObservedState> shortage, App app, long limit) {
    long recent = shortage.getFirst().time() - STALL_REPORT;
    if (explains(shortage, app, limit, fault -> fault.kind() == Kind.HANG)) {
      return Optional.of(Exemption.HANG);
    }
    if (app == App.FENCED && mayHaveRenewedLate(shortage, limit)) {
      return Optional.of(Exemption.LATE);
    }
    if (shortage.stream().anyMatch(ObservedState::hasLoss)
        && shortage.getLast().time() - shortage.getFirst().time() <= limit + RETRANSMISSIONS) {
      return Optional.of(Exemption.LOSS);
    }
    return Optional.of(Exemption.STALL).filter(_ -> explains(shortage, app, limit,
        fault -> fault.injected() >= recent
            && (fault.kind() == Kind.DISK_FREEZE || fault.kind() == Kind.RUNTIME_FREEZE)));
  }

  /** Whether a silent node has begun to send again without receiving. The limit then counts from that moment. */
  private static boolean mayHaveRenewedLate(List<ObservedState> shortage, long limit) {
    return shortage.getFirst().nodes().stream().anyMatch(node -> shortage.stream()
        .dropWhile(moment -> !isSilent(moment, node)).dropWhile(moment -> isSilent(moment, node)).findFirst()
        .filter(sending -> sending.has(node, Kind.DEAF) && sending.time() - shortage.getFirst().time() <= FENCING
            && shortage.getLast().time() - sending.time() <= limit).isPresent());
  }

  private static boolean isSilent(ObservedState moment, int node) {
    return moment.has(node, Kind.PAUSE, Kind.ISOLATE, Kind.FLAP, Kind.LINK, Kind.MUTE);
  }

  private static boolean explains(List<ObservedState> shortage, App app, long limit, Predicate<Span> hangs) {
    long begin = shortage.getFirst().time();
    long end = shortage.getLast().time();
    var hung = shortage.stream().filter(moment -> moment.faults().stream().filter(hangs).map(Span::machine)
        .anyMatch(node -> moment.nodes().contains(node) && !(app == App.FENCED && moment.hosts(node, app)))).toList();
    return !hung.isEmpty() && hung.getFirst().time() - begin <= limit && end - hung.getLast().time() <= limit
        && end - begin <= (app == App.FENCED ? limit + SECOND_FENCING : HUNG_STATELESS);
  }
}
