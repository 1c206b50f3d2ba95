package dev.keelson.acceptance.faults;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.history.Guarantees;
import dev.keelson.acceptance.history.Load;
import dev.keelson.acceptance.history.Pace;
import dev.keelson.acceptance.history.Violation;
import dev.keelson.acceptance.machine.Clock;
import dev.keelson.acceptance.machine.Disk;
import dev.keelson.acceptance.machine.Link;
import dev.keelson.acceptance.machine.Machines;
import io.grpc.ClientInterceptor;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.Collectors;

/** Does to three members under load what a plan says, and then asks whether every promise was kept. */
final class Nemesis {
  private static final int WRITES_BETWEEN_FAULTS = 50;

  /** The other is said by an etcd whose peers took more than a second to tell that they know it. It ends as well. */
  private static final List<String> REFUSALS =
      List.of("has already been bootstrapped", "Was the raft log corrupted, truncated, or lost");

  /** So few entries between snapshots that who was away gets a snapshot. */
  private static final String[] FLAGS = {"--enable-v2", "--snapshot-count=1000"};

  private final Cluster cluster;
  private final Optional<Machines> machines;
  private final Load load;
  private final Operator operator;
  private CompletableFuture<Void> stalled = CompletableFuture.completedFuture(null);

  private Nemesis(Cluster cluster, Optional<Machines> machines, Load load) {
    this.cluster = cluster;
    this.machines = machines;
    this.load = load;
    this.operator = new Operator(cluster);
  }

  /** @param between sees what goes between clients and members, and may change it */
  static List<Violation> run(Program program, long seed, Plan plan, ClientInterceptor between, Pace pace) {
    var random = RandomGeneratorFactory.<RandomGenerator.SplittableGenerator>of("L64X128MixRandom").create(seed);
    var machines = plan.onMachines() ? Optional.of(Machines.start(3)) : Optional.<Machines>empty();
    try (var cluster = prepare(program, machines)) {
      cluster.members().forEach(Member::start);
      cluster.members().forEach(Member::awaitReady);
      try (var load = new Load(cluster, random, between, pace)) {
        var nemesis = new Nemesis(cluster, machines, load);
        nemesis.recover("before the first fault");
        plan.steps().forEach(nemesis::play);
        var violations = Guarantees.check(cluster, load);
        System.out.printf("nemesis: %s, seed %d, %d faults, %s, %d violations%n",
            program.name(), seed, plan.steps().size(), load.figures(), violations.size());
        return violations;
      }
    } catch (RuntimeException | Error failed) {
      throw new AssertionError("with -Dseed=" + seed + ": " + failed.getMessage(), failed);
    } finally {
      machines.ifPresent(Machines::close);
    }
  }

  private static Cluster prepare(Program program, Optional<Machines> machines) {
    return machines.map(all -> Cluster.prepare(program,
        all.all().stream().map(machine -> machine.place()).toList(), FLAGS))
        .orElseGet(() -> Cluster.prepare(program, 3, FLAGS));
  }

  private void play(Plan.Step step) {
    long began = System.nanoTime();
    var byRank = operator.membersByRank();
    step.faults().forEach(fault -> begin(fault, byRank, step.lasts()));
    LockSupport.parkNanos(step.lasts().toNanos()); // not until something: this is how long it is broken
    machines.ifPresent(Machines::heal);
    step.faults().forEach(fault -> end(fault, byRank));
    startEnded();
    load.whileMembersStart(() -> cluster.members().forEach(Member::awaitReady));
    recover("after " + step);
    System.out.printf("nemesis: %.1f s for %s%n", (System.nanoTime() - began) / 1e9, step);
  }

  private void begin(Fault fault, List<Member> byRank, Duration lasts) {
    switch (fault) {
      case Fault.Kill(var ranks) -> kill(members(ranks, byRank));
      case Fault.PowerCut(var ranks) -> {
        kill(members(ranks, byRank));
        members(ranks, byRank).forEach(member -> disk(member).forgetWhatWasNotForced());
      }
      case Fault.Freeze(var rank) -> byRank.get(rank).pause();
      case Fault.Partition(var links) -> machines().cut(links.stream().map(link -> new Link(
          ordinal(byRank.get(link.listener())), ordinal(byRank.get(link.speaker())))).collect(Collectors.toSet()));
      case Fault.Loss(var percent) -> machines().lose(percent);
      case Fault.SlowLinks(var kilobits) -> machines().narrow(kilobits);
      case Fault.ClockJump(var ranks, var by) -> members(ranks, byRank).forEach(member -> clock(member).shift(by));
      case Fault.FullDisk(var rank) -> disk(byRank.get(rank)).fill();
      case Fault.BrokenDisk(var rank) -> disk(byRank.get(rank)).fail();
      case Fault.StalledDisk(var rank) -> stalled = disk(byRank.get(rank)).stall(lasts);
      case Fault.ReplacedDisk(var rank) -> replaceDisk(byRank.get(rank), byRank.get((rank + 1) % byRank.size()));
      case Fault.Compaction() -> operator.compact(load.seenByAll());
      case Fault.Backup(var rank) -> operator.backup(byRank.get(rank));
      case Fault.OtherFlags(var flags) -> byRank.reversed().forEach(member -> {
        member.stop();
        member.changeFlags(flags);
        load.whileMembersStart(member::restart);
      });
    }
  }

  /** What died by itself is started again afterwards, as everything else that does not run. */
  private void end(Fault fault, List<Member> byRank) {
    switch (fault) {
      case Fault.Freeze(var rank) -> byRank.get(rank).resume();
      case Fault.ClockJump(var ranks, _) ->
          members(ranks, byRank).forEach(member -> clock(member).shift(Duration.ZERO));
      case Fault.FullDisk(var rank) -> disk(byRank.get(rank)).makeRoom();
      case Fault.BrokenDisk(var rank) -> {
        kill(List.of(byRank.get(rank)));
        disk(byRank.get(rank)).repair();
      }
      case Fault.StalledDisk _ -> stalled.join();
      case Fault.Kill _, Fault.PowerCut _, Fault.Partition _, Fault.Loss _, Fault.SlowLinks _, Fault.ReplacedDisk _,
          Fault.Compaction _, Fault.Backup _, Fault.OtherFlags _ -> { }
    }
  }

  /** The cluster has to serve again, without more than an operator's hand for the alarm of a full disk. */
  private void recover(String when) {
    int before = load.acknowledgedCount();
    Await.until("writes are acknowledged " + when, Operator.LIMIT, cluster::logs, () -> {
      startEnded();
      if (load.acknowledgedCount() >= before + WRITES_BETWEEN_FAULTS) {
        return true;
      }
      operator.disarm(cluster.member(0));
      return false;
    });
    // Whom a full disk ends takes a while for it, and looks alive meanwhile: but it has not got these writes.
    cluster.members().forEach(member ->
        Await.until(member.name() + " serves " + when, Operator.LIMIT, cluster::logs, () -> {
          startEnded();
          return operator.isServedBy(member);
        }));
  }

  private void startEnded() {
    cluster.members().stream().filter(member -> !member.isAlive()).forEach(Member::start);
  }

  private void replaceDisk(Member member, Member at) {
    kill(List.of(member));
    disk(member).replace();
    load.whileMembersStart(() -> assertRefusesToStart(member));
    disk(member).replace();
    operator.replace(member, at);
    load.whileMembersStart(member::restart);
  }

  private static void assertRefusesToStart(Member member) {
    member.start();
    int code = member.running().awaitExit(Operator.LIMIT);
    if (code == 0 || REFUSALS.stream().noneMatch(member.running().log()::contains)) {
      throw new AssertionError("a member without its data should not start\n" + member.log());
    }
  }

  private static void kill(Collection<Member> members) {
    members.stream().filter(Member::isAlive).forEach(Member::kill);
  }

  private static List<Member> members(Collection<Integer> ranks, List<Member> byRank) {
    return ranks.stream().map(byRank::get).toList();
  }

  private Disk disk(Member member) {
    return machines().machine(ordinal(member)).disk();
  }

  private Clock clock(Member member) {
    return machines().machine(ordinal(member)).clock();
  }

  private int ordinal(Member member) {
    return cluster.members().indexOf(member);
  }

  private Machines machines() {
    return machines.orElseThrow();
  }
}
