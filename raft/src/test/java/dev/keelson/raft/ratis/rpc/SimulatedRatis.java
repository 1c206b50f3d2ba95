package dev.keelson.raft.ratis.rpc;

import dev.keelson.raft.ratis.internal.DirectLog;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.ProtoUtils;

/**
 * A member's log, term and role, behind Ratis' interfaces. Every call of the direct path can be preempted, and each
 * append and commit is checked against the rules of Raft.
 */
final class SimulatedRatis implements DirectLog {
  final RaftPeerId id;
  final List<LogEntryProto> entries = new ArrayList<>();
  final NavigableMap<Long, Voters> configurations = new TreeMap<>();
  long term;
  long flushed = -1;
  long committed = -1;
  boolean leads;
  CompletableFuture<Void> transfer = CompletableFuture.completedFuture(null);
  BooleanSupplier afterFlush = () -> false;
  private final Simulation simulation;
  private final RaftLog log;
  private final RaftServer.Division division;

  /** @param previous empty unless the configuration is joint */
  record Voters(List<RaftPeer> current, List<RaftPeer> previous, RaftConfiguration view) {
    boolean agree(Predicate<RaftPeerId> yes) {
      return Stream.of(current, previous).allMatch(
          peers -> peers.isEmpty() || 2 * peers.stream().map(RaftPeer::getId).filter(yes).count() > peers.size());
    }
  }

  SimulatedRatis(Simulation simulation, RaftPeerId id) {
    this.simulation = simulation;
    this.id = id;
    log = fake(RaftLog.class, Map.of(
        "isOpened", _ -> true,
        "get", arguments -> entry((Long) arguments[0]),
        "getFlushIndex", _ -> flushed,
        "getLastCommittedIndex", _ -> committed,
        "getLastEntryTermIndex", _ -> TermIndex.valueOf(entries.getLast()),
        "appendEntry", this::appendDirectly));
    DivisionInfo info = fake(DivisionInfo.class, Map.of(
        "getLifeCycleState", _ -> LifeCycle.State.RUNNING,
        "getCurrentTerm", _ -> term,
        "isLeader", _ -> leads,
        "isLeaderReady", _ -> isReady()));
    division = fake(RaftServer.Division.class, Map.of(
        "getId", _ -> id,
        "getInfo", _ -> info,
        "getRaftConf", _ -> voters(last()).view,
        "getRaftServer", _ -> fake(RaftServer.class, Map.of("getProperties", _ -> new RaftProperties()))));
    appendConfiguration(Stream.of("m0", "m1", "m2").map(name -> RaftPeer.newBuilder().setId(name).build()).toList(),
        List.of());
    flushed = 0;
  }

  @Override
  public RaftServer.Division division() {
    return division;
  }

  @Override
  public RaftLog log() {
    return log;
  }

  @Override
  public void afterFlush(BooleanSupplier handler) {
    afterFlush = handler;
  }

  @Override
  public void commit(long index, long ofTerm) {
    long target = Math.min(index, flushed);
    if (target > committed && entry(target).getTerm() == ofTerm) {
      simulation.record(id, "commits directly " + target);
      simulation.check(configurations.subMap(committed, false, target, true).isEmpty(),
          "committed a configuration without Ratis");
      simulation.check(voters(target).agree(voter -> simulation.members.stream()
          .anyMatch(member -> member.ratis.id.equals(voter) && member.ratis.hasOnDisk(entry(target)))),
          "committed without a majority");
      advanceCommit(target);
    }
  }

  void advanceCommit(long index) {
    while (committed < Math.min(index, flushed)) {
      committed++;
      if (committed == simulation.committed.size()) {
        simulation.committed.add(entry(committed));
      }
      simulation.check(has(simulation.committed.get((int) committed)), "committed two entries at one index");
    }
  }

  boolean isReady() {
    return leads && committed >= 0 && entry(committed).getTerm() == term;
  }

  /** Whether a preempted thread has the lock. */
  boolean isLocked() {
    return Thread.holdsLock(division);
  }

  long last() {
    return entries.size() - 1L;
  }

  LogEntryProto entry(long index) {
    return entries.get((int) index);
  }

  boolean has(LogEntryProto entry) {
    return entry.getIndex() <= last() && entry(entry.getIndex()).equals(entry);
  }

  boolean hasOnDisk(LogEntryProto entry) {
    return entry.getIndex() <= flushed && has(entry);
  }

  Voters voters(long index) {
    return Objects.requireNonNull(configurations.floorEntry(index)).getValue();
  }

  void appendConfiguration(List<RaftPeer> current, List<RaftPeer> previous) {
    append(LogEntryProto.newBuilder().setTerm(term).setIndex(last() + 1)
        .setConfigurationEntry(RaftConfigurationProto.newBuilder()
            .addAllPeers(ProtoUtils.toRaftPeerProtos(current)).addAllOldPeers(ProtoUtils.toRaftPeerProtos(previous)))
        .build());
  }

  void append(LogEntryProto entry) {
    entries.add(entry);
    if (entry.hasConfigurationEntry()) {
      List<RaftPeer> current = ProtoUtils.toRaftPeers(entry.getConfigurationEntry().getPeersList());
      List<RaftPeer> previous = ProtoUtils.toRaftPeers(entry.getConfigurationEntry().getOldPeersList());
      configurations.put(entry.getIndex(), new Voters(current, previous, fake(RaftConfiguration.class, Map.of(
          "getLogEntryIndex", _ -> entry.getIndex(),
          "getCurrentPeers", _ -> current,
          "getPreviousPeers", _ -> previous))));
    }
  }

  void truncate(long first) {
    simulation.check(first > committed, "truncated a committed entry");
    entries.subList((int) first, entries.size()).clear();
    configurations.tailMap(first).clear();
    flushed = Math.min(flushed, last());
  }

  @SuppressWarnings("FutureReturnValueIgnored") // the proxy returns it to the caller
  private Object appendDirectly(Object[] arguments) {
    LogEntryProto entry = (LogEntryProto) arguments[0];
    simulation.record(id, "appends " + TermIndex.valueOf(entry));
    simulation.check(leads && entry.getTerm() == term && entry.getIndex() == last() + 1, "appended out of turn");
    simulation.check(transfer.isDone(), "appended during a transfer");
    append(entry);
    return new CompletableFuture<>();
  }

  private <T> T fake(Class<T> type, Map<String, Function<Object[], Object>> methods) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
      simulation.preempt();
      return method.getName().equals("equals")
          ? Proxy.getInvocationHandler(self).equals(Proxy.getInvocationHandler(arguments[0]))
          : Objects.requireNonNull(methods.get(method.getName()), method::toString).apply(arguments);
    }));
  }
}
