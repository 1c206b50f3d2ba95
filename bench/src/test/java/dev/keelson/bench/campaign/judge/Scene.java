package dev.keelson.bench.campaign.judge;

import dev.keelson.bench.campaign.judge.Violation.Rule;
import dev.keelson.bench.campaign.plan.Kind;
import dev.keelson.bench.campaign.record.App;
import dev.keelson.bench.campaign.record.Records;
import dev.keelson.bench.campaign.record.Records.Append;
import dev.keelson.bench.campaign.record.Records.Census;
import dev.keelson.bench.campaign.record.Records.Holders;
import dev.keelson.bench.campaign.record.Records.Period;
import dev.keelson.bench.campaign.record.Records.Replica;
import dev.keelson.bench.campaign.record.Records.Request;
import dev.keelson.bench.campaign.record.Records.Status;
import dev.keelson.bench.campaign.record.Records.Writes;
import dev.keelson.bench.campaign.record.RequestStream;
import dev.keelson.bench.campaign.record.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The records of one episode of 300 s in which all goes well, until a test plants something. Times are seconds. The
 * spread Deployment has a pod on each node, the single pod is on m1, and the fenced one on m2.
 */
final class Scene {
  static final int END = 300;

  private record Life(Replica replica, double from, double to) {}

  final List<Census> censuses = new ArrayList<>();
  final List<Request> requests = new ArrayList<>();
  final List<Append> appends = new ArrayList<>();
  final List<Holders> holders = new ArrayList<>();
  final List<Status> statuses = new ArrayList<>();
  final Set<String> acknowledged = new HashSet<>(Set.of("w1", "w2"));
  final Set<String> stored = new HashSet<>(Set.of("w1", "w2", "w3"));
  int healed = 200;

  private final boolean witness;
  private final List<Span> spans = new ArrayList<>(List.of(new Span(Kind.ROLLOUT, 0, 0, 0, 0, 1, 1)));
  private final List<Life> lives = new ArrayList<>();

  Scene(boolean witness) {
    this.witness = witness;
    for (long time = -10_000; time <= millis(END); time += Judge.CENSUS_MILLIS) {
      censuses.add(new Census(time, List.of(1, 2, 3), Records.nodes(witness), List.of()));
      for (var stream : RequestStream.all(Records.nodes(witness))) {
        requests.add(new Request(time, stream, true, "m1"));
      }
      for (var address : Judge.ADDRESSES) {
        holders.add(new Holders(time, address, List.of(1)));
      }
    }
    List.of(1, 2, witness ? 1 : 3).forEach(node -> runs(App.SPREAD, node, -10, END));
    runs(App.SINGLE, 1, -10, END).runs(App.FENCED, 2, -10, END).status(END - 2, "healthy", "");
  }

  Scene fault(Kind kind, int machine, double from, double to) {
    return fault(kind, machine, 0, from, to);
  }

  Scene fault(Kind kind, int machine, int peer, double from, double to) {
    spans.add(new Span(kind, machine, peer, millis(from), millis(from), millis(to), millis(to)));
    return this;
  }

  Scene runs(App app, int machine, double from, double to) {
    lives.add(new Life(new Replica(app, machine, "p" + lives.size()), from, to));
    return this;
  }

  /** Ends the application's last pod, and starts another. */
  Scene moves(App app, double stop, int machine, double start) {
    var old = lives.stream().filter(life -> life.replica.app() == app).toList().getLast();
    lives.set(lives.indexOf(old), new Life(old.replica, old.from, stop));
    return runs(app, machine, start, END);
  }

  Scene fails(int client, String name, double from, double to) {
    return fails(client, name, time -> millis(from) <= time && time <= millis(to));
  }

  Scene fails(int client, String name, Predicate<Long> when) {
    requests.replaceAll(it -> it.stream().equals(new RequestStream(client, name)) && when.test(it.time())
        ? new Request(it.time(), it.stream(), false, "No response") : it);
    return this;
  }

  Scene isReset(int client, String name, double time) {
    requests.replaceAll(it -> it.stream().equals(new RequestStream(client, name)) && it.time() == millis(time)
        ? new Request(it.time(), it.stream(), false, "Connection reset by peer") : it);
    return this;
  }

  Scene serverDown(int machine, double from, double to) {
    censuses.replaceAll(it -> it.time() < millis(from) || it.time() > millis(to) ? it
        : new Census(it.time(), it.servers().stream().filter(server -> server != machine).toList(), it.agents(),
            List.of()));
    return this;
  }

  Scene agentDown(int machine, double from, double to) {
    censuses.replaceAll(it -> it.time() < millis(from) || it.time() > millis(to) ? it
        : new Census(it.time(), it.servers(), it.agents().stream().filter(agent -> agent != machine).toList(),
            List.of()));
    return this;
  }

  Scene twoHolders(double from, double to) {
    holders.replaceAll(it -> it.address().endsWith("200") && millis(from) <= it.time() && it.time() <= millis(to)
        ? new Holders(it.time(), it.address(), List.of(1, 3)) : it);
    return this;
  }

  /** On m1. */
  Scene status(double time, String health, String problems) {
    statuses.add(new Status(millis(time), millis(time + 1), 1, health, problems));
    statuses.sort(Comparator.comparingLong(Status::begin));
    return this;
  }

  List<Violation> violations(Limits limits) {
    var counted = new ArrayList<Census>();
    var written = new ArrayList<>(appends);
    for (var census : censuses) {
      var replicas = lives.stream().filter(it -> millis(it.from) <= census.time() && census.time() <= millis(it.to))
          .map(Life::replica).toList();
      counted.add(new Census(census.time(), census.servers(), census.agents(), replicas));
      replicas.stream().filter(it -> it.app() == App.FENCED)
          .forEach(it -> written.add(new Append(census.time(), it.machine(), it.process())));
    }
    written.sort(Comparator.comparingLong(Append::time));
    return Judge.judge(new Records(witness, List.of(new Period(0, millis(healed), millis(END))), spans, counted,
        requests, written, holders, statuses, new Writes(acknowledged, stored)), limits);
  }

  boolean breaks(Rule rule) {
    return violations(Limits.STRICT).stream().anyMatch(it -> it.rule() == rule && it.failsTheRun());
  }

  /** Whether the rule is broken, but only in ways that are exempt. */
  boolean isExemptFrom(Rule rule) {
    return !breaks(rule) && violations(Limits.STRICT).stream().anyMatch(it -> it.rule() == rule);
  }

  private static long millis(double seconds) {
    return Math.round(seconds * 1000);
  }
}
