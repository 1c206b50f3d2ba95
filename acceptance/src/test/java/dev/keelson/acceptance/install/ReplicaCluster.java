package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Guests with DRBD as the nodes m1 and m2. The administrator's commands run outside of them, which is faster. */
abstract sealed class ReplicaCluster implements AutoCloseable permits ReplicaNodeCluster, WitnessedReplicaCluster {
  static final List<Integer> NODES = List.of(1, 2);
  /** A resynchronisation must last long enough to be interrupted. */
  static final String AGENT_FLAGS = "--volume-bandwidth=8Mi";

  final Site site = Site.ofUserModeGuests("replicas", "drbd-utils", "wireguard-tools");
  final Shell kubectl = OutsideServer.kubectl(site);

  static String addImages(String archive) {
    return "install -D -t /var/lib/keelson-agent/images /mnt/" + archive + "\n";
  }

  void install(int guest, String commands) {
    site.editDisk(guest, """
        KEELSON_AOT=off dpkg --install /mnt/keelson_*.deb; cp /mnt/caches/* /usr/lib/keelson/lib; mkdir /backups
        """ + commands);
  }

  void awaitSupport(int guest) {
    kubectl.untilContains(ReplicatedStorage.NODE_SUPPORT, "kubectl get node m" + guest + " -o yaml");
  }

  void awaitHealthy() {
    kubectl.untilContains("Cluster: healthy", OutsideServer.keelson("status"));
  }

  String keelson(String arguments) {
    return kubectl.succeeds(OutsideServer.keelson(arguments));
  }

  /** Asks until a server responds. */
  private String get(String object, String path) {
    var value = new AtomicReference<>("");
    Await.until(object + " has " + path, kubectl.patience().dividedBy(2), () -> "", () -> {
      value.set(kubectl.succeeds("kubectl get --request-timeout=5s %s -o jsonpath='{%s}'".formatted(object, path)));
      return !value.get().isEmpty();
    });
    return value.get();
  }

  String volume(String claim) {
    return get("pvc " + claim, ".spec.volumeName");
  }

  Replicas replicas(String claim) {
    return RecordJson.parse(get("pv " + volume(claim), ".metadata.annotations.keelson\\.dev/replicas"), Replicas.class);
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
    site.close();
  }
}
