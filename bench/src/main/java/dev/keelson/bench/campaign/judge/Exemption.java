package dev.keelson.bench.campaign.judge;

import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.Records.Holders;
import dev.keelson.bench.campaign.record.Records.Request;
import dev.keelson.bench.campaign.record.Span;
import dev.keelson.bench.campaign.record.Stream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Where a rule cannot hold, with the time that applies instead. {@code docs/operate/failures.md} must list each. The
 * verdict shows and counts these cases, but they do not fail a run.
 */
public enum Exemption {
  /** A machine whose processes hang looks like a slow one, so Kubernetes' timing applies. */
  HANG,
  /** A node whose disk or runtime hangs looks slow too, and the scheduler may choose it until that is reported. */
  STALL,
  /** A machine that reaches only outside clients cannot tell that from the death of the others. */
  SPLIT,
  /** The new holder of an address does not know the connections of the old one, and resets them. */
  MOVE,
  /** Only the API notifies nodes of pods that have started or stopped. */
  NO_API,
  /** A node's rules and addresses stay as they are while an upgrade restarts its agent. */
  UPGRADE,
  /** A UDP flow stays with a terminating pod, as a connection does, and moves only when the pod's end is reported. */
  FLOW;

  private static final long HUNG_ENDPOINT = 55_000;
  private static final long HUNG_STATELESS = 350_000;
  /** If the scheduler has chosen the hung node, that must be fenced too. */
  private static final long SECOND_FENCING = 35_000;
  /** A replica leaves the census at its SIGTERM, but serves for this much longer. */
  private static final long LAME_DUCK = 2_000;
  private static final long STALL_REPORT = 25_000;
  private static final long NEAR_MOVE = 2_000;
  private static final Map<String, App> BALANCED = Map.of("10.0.0.200", App.SPREAD, "10.0.0.201", App.SINGLE);

  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** For a request that has failed without an excuse. */
  static Optional<Exemption> of(Request request, long grace, History history, Views views, List<Holders> holders) {
    var stream = request.stream();
    long from = request.time() - grace;
    long to = request.time() + RequestRule.TIMEOUT;
    var rounds = near(request, holders);
    var used = rounds.stream().flatMap(round -> round.machines().stream()).collect(Collectors.toSet());
    return stream.app().flatMap(app -> Arrays.stream(values()).filter(exemption -> switch (exemption) {
      case HANG -> wentToHungPod(request, history);
      case STALL -> false;
      case SPLIT -> rounds.stream().anyMatch(round -> wasSplit(request, round, history));
      case MOVE -> wasReset(request) && rounds.stream().map(Holders::machines).distinct().count() > 1;
      case NO_API -> views.wereOutdated(stream.client(), used, app, from, to);
      case UPGRADE -> history.between(from, to).stream().anyMatch(moment -> missesFault(moment, stream.client()));
      case FLOW -> stream.isDatagrams() && history.hasStopped(app, from - LAME_DUCK, to);
    }).findFirst());
  }

  /** Whether there is a fault to which the client's node cannot react. Any node may be needed for an outside client. */
  private static boolean missesFault(Moment moment, int client) {
    return moment.has(0, Kind.UPGRADE)
        && moment.faults().stream().anyMatch(fault -> fault.kind().scope != Kind.Scope.OPERATION)
        && moment.nodes().stream().filter(node -> client == Stream.OUTSIDE || client == node)
            .anyMatch(node -> moment.runs(node) && !moment.census().agents().contains(node));
  }

  private static boolean wasReset(Request request) {
    return request.stream().isKept() && request.detail().contains("reset");
  }

  /** Who held the address of an outside request at about its time. */
  private static List<Holders> near(Request request, List<Holders> all) {
    var stream = request.stream();
    return all.stream().filter(holders -> stream.client() == Stream.OUTSIDE
        && Math.abs(holders.time() - request.time()) <= NEAR_MOVE
        && stream.app().equals(Optional.ofNullable(BALANCED.get(holders.address())))).toList();
  }

  /** Clients go to the side that has announced the address last. It resets them, or has no endpoint yet. */
  private static boolean wasSplit(Request request, Holders holders, History history) {
    return history.between(holders.time(), holders.time()).stream()
        .filter(moment -> moment.nodes().stream()
            .anyMatch(node -> moment.isAlone(node) && moment.connects(Stream.OUTSIDE, node, false)))
        .anyMatch(moment -> wasReset(request) ? holders.machines().size() > 1
            : request.detail().contains("refused") && !haveEndpoints(holders, moment));
  }

  /** It may have, while the node is still Ready. */
  private static boolean wentToHungPod(Request request, History history) {
    return history.between(request.time(), request.time()).stream().anyMatch(moment -> moment.faults().stream()
        .filter(fault -> fault.kind() == Kind.HANG && request.time() <= fault.injected() + HUNG_ENDPOINT)
        .anyMatch(fault -> request.stream().app().filter(app -> moment.hosts(fault.machine(), app)).isPresent()));
  }

  /** For a shortage of replicas that has lasted longer than its limit. The limit applies again after a hang. */
  static Optional<Exemption> of(List<Moment> shortage, App app, long limit) {
    long recent = shortage.getFirst().time() - STALL_REPORT;
    if (explains(shortage, app, limit, fault -> fault.kind() == Kind.HANG)) {
      return Optional.of(HANG);
    }
    return Optional.of(STALL).filter(_ -> explains(shortage, app, limit, fault -> fault.injected() >= recent
        && (fault.kind() == Kind.DISK_FREEZE || fault.kind() == Kind.RUNTIME_FREEZE)));
  }

  private static boolean explains(List<Moment> shortage, App app, long limit, Predicate<Span> hangs) {
    long begin = shortage.getFirst().time();
    long end = shortage.getLast().time();
    var hung = shortage.stream().filter(moment -> moment.faults().stream().filter(hangs).map(Span::machine)
        .anyMatch(node -> moment.nodes().contains(node) && !(app == App.FENCED && moment.hosts(node, app)))).toList();
    return !hung.isEmpty() && hung.getFirst().time() - begin <= limit && end - hung.getLast().time() <= limit
        && end - begin <= (app == App.FENCED ? limit + SECOND_FENCING : HUNG_STATELESS);
  }

  /** Whether one holder reaches no other node, and each has an endpoint on its side. */
  static boolean covers(Holders holders, History history) {
    return history.between(holders.time(), holders.time()).stream()
        .anyMatch(moment -> holders.machines().stream().anyMatch(moment::isAlone) && haveEndpoints(holders, moment));
  }

  private static boolean haveEndpoints(Holders holders, Moment moment) {
    return holders.machines().stream().allMatch(holder -> moment.census().replicas().stream()
        .anyMatch(replica -> replica.app() == BALANCED.get(holders.address()) && moment.reaches(holder, replica)));
  }
}
