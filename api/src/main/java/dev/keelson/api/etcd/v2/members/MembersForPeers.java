package dev.keelson.api.etcd.v2.members;

import dev.keelson.api.etcd.cluster.ClusterVersion;
import dev.keelson.api.etcd.member.RunningCluster;
import dev.keelson.api.etcd.v2.text.JsonResponses;
import dev.keelson.base.GoJson;
import dev.keelson.raft.PeerHttpHandler;
import dev.keelson.store.Store;
import dev.keelson.store.View;
import dev.keelson.store.model.Bytes;
import dev.keelson.store.model.DataFormat;
import dev.keelson.store.model.Member;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * The HTTP endpoints of the peer port for new members: {@code /members}, with ids as numbers and without empty fields,
 * and {@code /version}. Patroni and etcd's proxies read them too.
 */
public final class MembersForPeers implements PeerHttpHandler {
  private static final Response NOT_ALLOWED = new Response("405 Method Not Allowed",
      Map.of("Allow", "GET", "Content-Type", "text/plain; charset=utf-8", "X-Content-Type-Options", "nosniff"),
      Bytes.utf8("Method Not Allowed\n"));

  private final Store store;
  private final Executor readers;
  private final String clusterId;
  private final ClusterVersion version;

  /** {@code clusterId} is hexadecimal. */
  public MembersForPeers(Store store, Executor readers, String clusterId, ClusterVersion version) {
    this.store = store;
    this.readers = readers;
    this.clusterId = clusterId;
    this.version = version;
  }

  @Override
  public CompletableFuture<Response> handle(String method, String path) {
    if (!path.equals("/members") && !path.equals("/version")) {
      return CompletableFuture.completedFuture(Response.NOT_FOUND);
    }
    if (!method.equals("GET")) {
      return CompletableFuture.completedFuture(NOT_ALLOWED);
    }
    return path.equals("/members")
        ? CompletableFuture.supplyAsync(this::members, readers)
        : version.versionJson().thenApply(page -> json(Bytes.utf8(page), Map.of()));
  }

  private Response members() {
    var json = new GoJson().openArray();
    try (View view = store.view()) {
      view.members().forEach(member -> write(json, member));
    }
    int format = store.format();
    return json(Bytes.wrap(json.closeArray().line()), format == DataFormat.FIRST
        ? Map.of(JsonResponses.CLUSTER_ID, clusterId)
        : Map.of(JsonResponses.CLUSTER_ID, clusterId, RunningCluster.FORMAT_HEADER, Integer.toString(format)));
  }

  private static void write(GoJson json, Member member) {
    json.openObject().name("id").unsigned(member.id());
    urls(json, "peerURLs", member.peerUrls());
    if (member.learner()) {
      json.name("isLearner").bool(true);
    }
    if (!member.name().isEmpty()) {
      json.name("name").text(member.name());
    }
    if (!member.clientUrls().isEmpty()) {
      urls(json, "clientURLs", member.clientUrls());
    }
    json.closeObject();
  }

  private static void urls(GoJson json, String name, List<String> urls) {
    json.name(name).openArray();
    urls.forEach(json::text);
    json.closeArray();
  }

  private static Response json(Bytes body, Map<String, String> more) {
    var headers = new TreeMap<>(more);
    headers.put("Content-Type", JsonResponses.JSON);
    return new Response("200 OK", headers, body);
  }
}
