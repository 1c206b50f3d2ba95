package dev.keelson.raft.ratis;

import dev.keelson.base.time.Time;
import dev.keelson.raft.ReplicaDependencies;
import dev.keelson.raft.ReplicaSettings;
import dev.keelson.raft.membership.EmptyMemberCheck;
import dev.keelson.raft.ratis.rpc.Appenders;
import dev.keelson.raft.ratis.rpc.Failpoint;
import dev.keelson.raft.traffic.AppendTraffic;
import dev.keelson.raft.wire.Dialer;
import dev.keelson.raft.wire.Links;
import dev.keelson.raft.wire.NettyLoop;
import dev.keelson.raft.wire.PeerListener;
import dev.keelson.store.model.Member;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A replica's loop and its connections to other members. It exists before Ratis' server, which sends through it. */
final class Transport {
  final NettyLoop loop;
  final Links links;
  final PeerListener listener;
  final AppendTraffic traffic;
  final Appenders appenders;
  final EmptyMemberCheck emptyMember;
  final Consumer<Failpoint> failpoints;
  private boolean knowsMembers; // only the loop uses it

  /** @param isEmpty whether this member has neither log nor state */
  Transport(ReplicaSettings settings, ReplicaDependencies dependencies, Time time, PeerListener.Admission admission,
      BooleanSupplier isEmpty, Consumer<Failpoint> failpoints) {
    this.failpoints = failpoints;
    long selfId = settings.memberId();
    loop = NettyLoop.start(
        "raft-" + Long.toHexString(selfId),
        broken -> dependencies.faults().fault("the Raft event loop failed", broken));
    links = new Links(loop, time, settings.clusterId(), selfId, urls(settings.members()),
        new Dialer(loop, RatisProperties.MESSAGE_BYTES_MAX, dependencies.tls()), settings.electionTimeout());
    listener = new PeerListener(loop, settings.clusterId(), selfId, RatisProperties.MESSAGE_BYTES_MAX,
        admission(settings.start(), admission), links.traffic());
    listener.setHttpHandler(dependencies.pages());
    dependencies.tls().ifPresent(listener::requireTls);
    traffic = new AppendTraffic(time);
    appenders = new Appenders(traffic, loop, time, dependencies.faults(), failpoints);
    emptyMember = new EmptyMemberCheck(loop, links, selfId, dependencies.faults(), isEmpty);
  }

  /** Updates the members' addresses. Only the replica's loop may call this. */
  void updateAddresses(List<Member> members) {
    knowsMembers = !members.isEmpty();
    links.setUrls(urls(members));
  }

  void close() {
    links.close();
    loop.close();
  }

  static Map<Long, List<String>> urls(List<Member> members) {
    return members.stream().collect(Collectors.toMap(Member::id, Member::peerUrls));
  }

  /**
   * A member that starts alone rejects all others until it has its new list of members, which does not contain them: if
   * they have a leader after all, this member would follow it.
   */
  private PeerListener.Admission admission(ReplicaSettings.Start start, PeerListener.Admission base) {
    return start == ReplicaSettings.Start.ALONE ? (from, to) -> knowsMembers && base.admits(from, to) : base;
  }
}
