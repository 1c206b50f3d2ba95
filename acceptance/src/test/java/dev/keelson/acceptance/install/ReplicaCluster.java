package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Guests with DRBD as nodes, and a server outside that only stores the records. */
final class ReplicaCluster implements AutoCloseable {
  /** A resynchronisation must last long enough to be interrupted. */
  private static final String AGENT_FLAGS = "--volume-bandwidth=4Mi";

  final Site site = newSite();
  final Shell kubectl = OutsideServer.kubectl(site);

  private Optional<OutsideServer> server = Optional.empty();

  /** Tests that use it share the build of one disk. */
  static Site newSite() {
    return Site.ofGuests("drbd", "drbd-utils", "wireguard-tools");
  }

  void start(List<Integer> guests, String serverFlags) throws IOException {
    Postgres.writeImage(site.share().resolve("postgres.tar"));
    guests.forEach(this::install);
    InstalledCluster.inParallel(guests, site::boot);
    server = Optional.of(new OutsideServer(site, "--failover=fast " + serverFlags));
    InstalledCluster.inParallel(guests, this::join);
  }

  void add(int guest) {
    install(guest);
    site.boot(guest);
    join(guest);
  }

  private void install(int guest) {
    site.editDisk(guest, """
        KEELSON_AOT=off dpkg --install /mnt/keelson_*.deb; cp /mnt/caches/* /usr/lib/keelson/lib
        install -D -t /var/lib/keelson-agent/images /mnt/images.tar /mnt/postgres.tar; mkdir /backups""");
  }

  private void join(int guest) {
    server().join(guest, AGENT_FLAGS);
    kubectl.untilContains(ReplicatedStorage.NODE_SUPPORT, "kubectl get node m" + guest + " -o yaml");
  }

  OutsideServer server() {
    return server.orElseThrow();
  }

  String keelson(String arguments) {
    return kubectl.succeeds(OutsideServer.keelson(arguments));
  }

  String volume(String claim) {
    return kubectl.succeeds("kubectl get pvc " + claim + " -o jsonpath='{.spec.volumeName}'");
  }

  Replicas replicas(String claim) {
    return RecordJson.parse(kubectl.succeeds("kubectl get pv " + volume(claim)
        + " -o jsonpath='{.metadata.annotations.keelson\\.dev/replicas}'"), Replicas.class);
  }

  int primary(String claim) {
    return number(replicas(claim).primary());
  }

  int secondary(String claim) {
    var replicas = replicas(claim);
    return number(replicas.peerOf(replicas.primary()).orElseThrow().node());
  }

  private static int number(String node) {
    return Integer.parseInt(node.substring(1));
  }

  void await(String claim, String what, Predicate<Replicas> condition) {
    Await.until(claim + ": " + what, kubectl.patience().dividedBy(2),
        () -> replicas(claim) + site.machine(primary(claim)).logs() + site.machine(secondary(claim)).logs(),
        () -> condition.test(replicas(claim)));
  }

  /** Reads both images while the file system is frozen. */
  void assertEqualCopies(String claim) {
    await(claim, "two current copies", Replicas::isRedundant);
    var home = "cd " + VolumeCluster.VOLUMES + "/" + volume(claim) + "; ";
    var primary = site.machine(primary(claim));
    var checksum = home + "dd if=disk iflag=direct bs=4M status=none | cksum";
    primary.until("", home + "fsfreeze --freeze mnt");
    try {
      assertEquals(primary.succeeds(checksum), site.machine(secondary(claim)).succeeds(checksum));
    } finally {
      primary.succeeds(home + "fsfreeze --unfreeze mnt");
    }
  }

  /** Drops the frames from and to a guest. The test itself cannot reach it either. */
  void setCutOff(int guest, boolean isCutOff) {
    site.outside().succeeds("ip link set m" + guest + (isCutOff ? " nomaster" : " master bridge"));
  }

  @Override
  public void close() {
    server.ifPresent(OutsideServer::close);
    site.close();
  }
}
