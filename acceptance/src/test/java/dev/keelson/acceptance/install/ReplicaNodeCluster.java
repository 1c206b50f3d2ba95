package dev.keelson.acceptance.install;

import java.util.Optional;

/** The guests are only nodes, of an {@link OutsideServer}. They have busybox, and their traffic uses WireGuard. */
final class ReplicaNodeCluster extends ReplicaCluster {
  private Optional<OutsideServer> server = Optional.empty();

  void start() {
    NODES.forEach(guest -> install(guest, addImages("images.tar")));
    InstalledCluster.inParallel(NODES, site::boot);
    server = Optional.of(new OutsideServer(site, "--failover=fast --pod-network=wireguard"));
    InstalledCluster.inParallel(NODES, this::join);
  }

  void add(int guest) {
    install(guest, addImages("images.tar"));
    site.boot(guest);
    join(guest);
  }

  private void join(int guest) {
    server.orElseThrow().join(guest, AGENT_FLAGS);
    awaitSupport(guest);
  }

  @Override
  public void close() {
    server.ifPresent(OutsideServer::close);
    super.close();
  }
}
