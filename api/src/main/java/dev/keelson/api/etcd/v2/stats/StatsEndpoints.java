package dev.keelson.api.etcd.v2.stats;

import dev.keelson.api.etcd.page.HttpEndpoint;
import dev.keelson.api.etcd.page.TextResponses;
import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.base.GoDuration;
import dev.keelson.base.GoJson;
import dev.keelson.base.GoTime;
import dev.keelson.raft.AppendStats;
import dev.keelson.raft.Replica;
import dev.keelson.serving.http.HttpCall;
import dev.keelson.store.v2.TreeCounter;
import dev.keelson.store.v2.TreeStats;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

/** {@code /v2/stats/self}, {@code /leader} and {@code /store}. */
public final class StatsEndpoints {
  /** The minimum latency that etcd reports before the first sample. */
  private static final double NO_LATENCY = 0x1p63;

  private final String name;
  private final long memberId;
  private final long startedUnix;
  private final Replica replica;
  private final LeaderTracker leaderTracker;
  private final Supplier<TreeStats> tree;

  /** {@code startedUnix} is the start of the process, in nanoseconds. */
  public StatsEndpoints(
      String name, long memberId, long startedUnix, Replica replica, LeaderTracker leaderTracker,
          Supplier<TreeStats> tree) {
    this.name = name;
    this.memberId = memberId;
    this.startedUnix = startedUnix;
    this.replica = replica;
    this.leaderTracker = leaderTracker;
    this.tree = tree;
  }

  public Map<String, HttpEndpoint> byPath() {
    return Map.of(
        "/v2/stats/self", TextResponses.getOnly(this::self),
        "/v2/stats/leader", TextResponses.getOnly(this::leader),
        "/v2/stats/store", TextResponses.getOnly(this::store));
  }

  private void self(HttpCall call) {
    var appends = replica.appendStats();
    var json = new GoJson().openObject()
        .name("name").text(name)
        .name("id").text(Long.toHexString(memberId))
        .name("state").text(replica.status().leads() ? "StateLeader" : "StateFollower")
        .name("startTime").text(GoTime.rfc3339(startedUnix));
    leaderInfo(json);
    flow(json.name("recvAppendRequestCnt"), "recv", appends.received());
    flow(json.name("sendAppendRequestCnt"), "send", appends.sent());
    JsonResponses.json(call, 200, json.closeObject().bytes(), Map.of());
  }

  private void leaderInfo(GoJson json) {
    long leader = leaderTracker.leaderId();
    json.name("leaderInfo").openObject()
        .name("leader").text(leader == 0 ? "" : Long.toHexString(leader))
        .name("uptime").text(GoDuration.format(leaderTracker.uptime()))
        .name("startTime").text(GoTime.rfc3339(leader == 0 ? startedUnix : leaderTracker.sinceUnix()))
        .closeObject();
  }

  private static void flow(GoJson json, String direction, AppendStats.Flow flow) {
    json.unsigned(flow.count());
    if (flow.requestsPerSecond() != 0) {
      json.name(direction + "PkgRate").decimal(flow.requestsPerSecond());
    }
    if (flow.bytesPerSecond() != 0) {
      json.name(direction + "BandwidthRate").decimal(flow.bytesPerSecond());
    }
  }

  private void leader(HttpCall call) {
    if (!replica.status().leads()) {
      JsonResponses.message(call, 403, "not current leader", Map.of());
      return;
    }
    var json = new GoJson().openObject().name("leader").text(Long.toHexString(memberId));
    json.name("followers").openObject();
    var followers = new TreeMap<String, AppendStats.Follower>();
    replica.appendStats().followers().forEach((id, metrics) -> followers.put(Long.toHexString(id), metrics));
    followers.forEach((id, metrics) -> follower(json.name(id), metrics));
    JsonResponses.json(call, 200, json.closeObject().closeObject().bytes(), Map.of());
  }

  private static void follower(GoJson json, AppendStats.Follower metrics) {
    json.openObject()
        .name("latency").openObject()
        .name("current").decimal(metrics.currentMillis())
        .name("average").decimal(metrics.averageMillis())
        .name("standardDeviation").decimal(metrics.deviationMillis())
        .name("minimum").decimal(metrics.succeeded() == 0 ? NO_LATENCY : metrics.minimumMillis())
        .name("maximum").decimal(metrics.maximumMillis())
        .closeObject()
        .name("counts").openObject()
        .name("fail").unsigned(metrics.failed())
        .name("success").unsigned(metrics.succeeded())
        .closeObject()
        .closeObject();
  }

  private void store(HttpCall call) {
    var stats = tree.get();
    var json = new GoJson().openObject();
    for (var counter : TreeCounter.values()) {
      json.name(counter.jsonName()).unsigned(stats.count(counter));
    }
    JsonResponses.json(call, 200, json.closeObject().bytes(), Map.of());
  }
}
