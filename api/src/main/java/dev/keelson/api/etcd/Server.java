package dev.keelson.api.etcd;

import dev.keelson.api.etcd.browse.StoreRoutes;
import dev.keelson.api.etcd.cluster.ClusterFormat;
import dev.keelson.api.etcd.local.LocalKv;
import dev.keelson.api.etcd.local.LocalMembers;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.api.etcd.ops.OpsEndpoints;
import dev.keelson.serving.http.server.HttpServer;
import dev.keelson.serving.http.server.ListenAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The parts of a running member that {@link RunningMember} exposes.
 *
 * @param ready completes when the member has published its name and client URLs to the cluster
 */
record Server(
    HttpServer server, LocalKv kv, LocalMembers members, MemberReports reports, ClusterFormat format,
    StoreRoutes routes, OpsEndpoints operations, CompletableFuture<Void> ready) {
  List<ListenAddress> clientListeners() {
    return server.listenAddresses();
  }

  List<InetSocketAddress> clientAddresses() {
    return server.addresses();
  }
}
