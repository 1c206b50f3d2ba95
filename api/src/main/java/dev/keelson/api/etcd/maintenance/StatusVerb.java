package dev.keelson.api.etcd.maintenance;

import dev.keelson.api.etcd.answer.EtcdError;
import dev.keelson.api.etcd.answer.Headers;
import dev.keelson.api.etcd.answer.ServerVersion;
import dev.keelson.api.etcd.call.UnaryHandler;
import dev.keelson.api.etcd.quota.Quota;
import dev.keelson.api.proto.etcd.DowngradeInfo;
import dev.keelson.api.proto.etcd.StatusRequest;
import dev.keelson.api.proto.etcd.StatusResponse;
import dev.keelson.raft.RaftStatus;
import dev.keelson.raft.Replica;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.model.Alarm;
import java.util.concurrent.CompletableFuture;

/** {@code Maintenance.Status}: the state of this member. It also responds without a leader. */
final class StatusVerb implements UnaryHandler<StatusRequest, StatusResponse> {
  private final Store store;
  private final Replica replica;
  private final Quota quota;
  private final Headers headers;

  StatusVerb(Store store, Replica replica, Quota quota, Headers headers) {
    this.store = store;
    this.replica = replica;
    this.quota = quota;
    this.headers = headers;
  }

  @Override
  public CompletableFuture<StatusResponse> handle(StatusRequest request) {
    RaftStatus raft = replica.status();
    boolean downgrading = store.isDowngrading();
    var response = StatusResponse.newBuilder()
        .setHeader(headers.at(store.revision()))
        .setVersion(ServerVersion.SERVER)
        .setStorageVersion(ServerVersion.storage(downgrading))
        .setDbSize(store.sizeBytes())
        .setDbSizeInUse(store.sizeInUseBytes())
        .setDbSizeQuota(quota.effectiveBytes())
        .setLeader(raft.leaderId())
        .setRaftTerm(raft.term())
        .setRaftIndex(raft.commitIndex())
        .setRaftAppliedIndex(raft.appliedIndex())
        .setDowngradeInfo(DowngradeInfo.newBuilder().setEnabled(downgrading)
            .setTargetVersion(downgrading ? ServerVersion.PREVIOUS_MINOR + ".0" : ""));
    if (raft.leaderId() == 0) {
      response.addErrors(EtcdError.NO_LEADER.text());
    }
    if (replica.isAside()) {
      response.addErrors(EtcdError.STEPPED_ASIDE.text());
    }
    if (!replica.isRecovered()) {
      response.addErrors(EtcdError.NOT_RECOVERED.text());
    }
    try (View view = store.view()) {
      long self = response.getHeader().getMemberId();
      response.setIsLearner(view.members().stream().anyMatch(member -> member.id() == self && member.learner()));
      view.alarms().forEach(alarm -> response.addErrors(goText(alarm)));
    }
    return CompletableFuture.completedFuture(response.build());
  }

  /** Go's text form of {@code AlarmMember}, trailing blank included; tools look for {@code alarm:NOSPACE}. */
  private static String goText(Alarm alarm) {
    return "memberID:" + Long.toUnsignedString(alarm.memberId()) + " alarm:" + alarm.kind() + " ";
  }
}
