package dev.keelson.bench.campaign.judge;

import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.Records.Holders;
import dev.keelson.bench.campaign.record.Records.Request;
import dev.keelson.bench.campaign.record.RequestStream;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the exemption for a request that violates {@link RequestRule}. */
final class RequestExemptions {
  private static final long HUNG_ENDPOINT = 55_000;
  /** A replica leaves the census at its SIGTERM, but serves for this much longer. */
  private static final long LAME_DUCK = 2_000;
  private static final long NEAR_MOVE = 2_000;

  private final History history;
  private final List<Holders> holders;
  private final EndpointModel views;
  /** A flow stays with a pod until its exit is known, so it needs the API for longer than a new connection does. */
  private final EndpointModel viewsOfFlows;

  RequestExemptions(History history, List<Holders> holders) {
    this.history = history;
    this.holders = holders;
    this.views = new EndpointModel(history, 0);
    this.viewsOfFlows = new EndpointModel(history, LAME_DUCK);
  }

  Optional<Exemption> of(Request request, long grace) {
    var stream = request.stream();
    long from = request.time() - grace;
    long to = request.time() + RequestRule.TIMEOUT;
    var rounds = near(request);
    var used = rounds.stream().flatMap(round -> round.machines().stream()).collect(Collectors.toSet());
    if (stream.app().isEmpty()) {
      return Optional.empty();
    }
    var app = stream.app().get();
    if (wentToHungPod(request)) {
      return Optional.of(Exemption.HANG);
    }
    if (rounds.stream().anyMatch(round -> wasSplit(request, round))) {
      return Optional.of(Exemption.SPLIT);
    }
    if (wasReset(request) && rounds.stream().map(Holders::machines).distinct().count() > 1) {
      return Optional.of(Exemption.MOVE);
    }
    if (views.wereOutdated(stream.client(), used, app, from, to)) {
      return Optional.of(Exemption.NO_API);
    }
    if (history.between(from, to).stream().anyMatch(moment -> missesFault(moment, stream.client()))) {
      return Optional.of(Exemption.UPGRADE);
    }
    return Optional.of(Exemption.FLOW).filter(_ -> stream.isUdp()
        && (history.hasStopped(app, from - LAME_DUCK, to)
            || viewsOfFlows.wereOutdated(stream.client(), used, app, from, to)));
  }

  /** Whether there is a fault to which the client's node cannot react. Any node may be needed for an outside client. */
  private static boolean missesFault(ObservedState moment, int client) {
    return moment.has(0, Kind.UPGRADE)
        && moment.faults().stream().anyMatch(fault -> fault.kind().scope != Kind.Scope.OPERATION)
        && moment.nodes().stream().filter(node -> client == RequestStream.OUTSIDE || client == node)
            .anyMatch(node -> moment.runs(node) && !moment.census().agents().contains(node));
  }

  private static boolean wasReset(Request request) {
    return request.stream().isKeepAlive() && request.detail().contains("reset");
  }

  /** Returns the holders of an outside request's address at about the time of the request. */
  private List<Holders> near(Request request) {
    var stream = request.stream();
    return holders.stream().filter(round -> stream.client() == RequestStream.OUTSIDE
        && Math.abs(round.time() - request.time()) <= NEAR_MOVE
        && stream.app().equals(round.app())).toList();
  }

  /** Clients go to the side that has announced the address last. That side resets them, or has no endpoint yet. */
  private boolean wasSplit(Request request, Holders round) {
    return history.between(round.time(), round.time()).stream()
        .filter(moment -> moment.nodes().stream()
            .anyMatch(node -> moment.isAlone(node) && moment.connects(RequestStream.OUTSIDE, node, false)))
        .anyMatch(moment -> wasReset(request) ? round.machines().size() > 1
            : request.detail().contains("refused") && !HolderRule.haveEndpoints(round, moment));
  }

  /** Whether the request may have gone to a pod on a hung node that is still Ready. */
  private boolean wentToHungPod(Request request) {
    return history.between(request.time(), request.time()).stream().anyMatch(moment -> moment.faults().stream()
        .filter(fault -> fault.kind() == Kind.HANG && request.time() <= fault.injected() + HUNG_ENDPOINT)
        .anyMatch(fault -> request.stream().app().filter(app -> moment.hosts(fault.machine(), app)).isPresent()));
  }
}
