package dev.keelson.acceptance.faults;

import com.google.protobuf.ByteString;
import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Cluster;
import dev.keelson.acceptance.cluster.Member;
import dev.keelson.acceptance.wire.Wire;
import dev.keelson.api.proto.etcd.AlarmRequest;
import dev.keelson.api.proto.etcd.CompactionRequest;
import dev.keelson.api.proto.etcd.MemberAddRequest;
import dev.keelson.api.proto.etcd.MemberListRequest;
import dev.keelson.api.proto.etcd.MemberRemoveRequest;
import dev.keelson.api.proto.etcd.RangeRequest;
import dev.keelson.api.proto.etcd.SnapshotRequest;
import dev.keelson.api.proto.etcd.StatusRequest;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** What people and their scripts do to a cluster, with patience. */
final class Operator {
  /** Ends a test that would never end; a slow machine is no violation. */
  static final Duration LIMIT = Duration.ofMinutes(4);

  private static final Duration CALL_LIMIT = Duration.ofSeconds(10);

  private final Cluster cluster;

  Operator(Cluster cluster) {
    this.cluster = cluster;
  }

  /** The members, the leader first, once there is one that knows it. */
  List<Member> membersByRank() {
    var members = new ArrayList<>(cluster.members());
    Await.until("a leader that knows it", LIMIT, cluster::logs, () -> {
      for (var member : cluster.members()) {
        try (var wire = Wire.to(member, CALL_LIMIT)) {
          var status = wire.maintenance().status(StatusRequest.getDefaultInstance());
          if (status.getLeader() == status.getHeader().getMemberId()) {
            members.remove(member);
            members.addFirst(member);
            return true;
          }
        }
      }
      return false;
    });
    return members;
  }

  void compact(long revision) {
    soon("a compaction", cluster.member(0),
        wire -> wire.kv().compact(CompactionRequest.newBuilder().setRevision(revision).build()));
  }

  /** Takes a snapshot and throws it away. That takes seconds under load, and each attempt starts from the beginning. */
  void backup(Member from) {
    soon("a snapshot", from, LIMIT,
        wire -> wire.maintenance().snapshot(SnapshotRequest.getDefaultInstance()).forEachRemaining(_ -> { }));
  }

  /** Whoever has a new disk is another member from now on. */
  void replace(Member member, Member at) {
    soon("the removal of " + member.name(), at, wire -> wire.cluster()
        .memberList(MemberListRequest.getDefaultInstance()).getMembersList().stream()
        .filter(one -> one.getPeerURLsList().contains(member.peerUrl()))
        .forEach(one -> wire.cluster().memberRemove(MemberRemoveRequest.newBuilder().setID(one.getID()).build())));
    soon("the return of " + member.name(), at, wire -> {
      try {
        wire.cluster().memberAdd(MemberAddRequest.newBuilder().addPeerURLs(member.peerUrl()).build());
      } catch (StatusRuntimeException refused) {
        if (!String.valueOf(refused.getMessage()).contains("Peer URLs already exists")) {
          throw refused;
        } // else it was added before, and only the answer got lost
      }
    });
    cluster.rejoin(member);
  }

  /** Whether it answers a read for which it needs all that was acknowledged before. */
  boolean isServedBy(Member member) {
    try (var wire = Wire.to(member, CALL_LIMIT)) {
      return wire.kv().range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("r")).build()).hasHeader();
    }
  }

  /** A disk that has room again does not take the alarm back. */
  void disarm(Member at) {
    try (var wire = Wire.to(at, CALL_LIMIT)) {
      for (var alarm : wire.maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList()) {
        wire.maintenance().alarm(AlarmRequest.newBuilder().setAction(AlarmRequest.AlarmAction.DEACTIVATE)
            .setMemberID(alarm.getMemberID()).setAlarm(alarm.getAlarm()).build());
      }
    }
  }

  private void soon(String what, Member at, Consumer<Wire> change) {
    soon(what, at, CALL_LIMIT, change);
  }

  private void soon(String what, Member at, Duration callLimit, Consumer<Wire> change) {
    Await.until(what, LIMIT, cluster::logs, () -> {
      try (var wire = Wire.to(at, callLimit)) {
        change.accept(wire);
        return true;
      }
    });
  }
}
