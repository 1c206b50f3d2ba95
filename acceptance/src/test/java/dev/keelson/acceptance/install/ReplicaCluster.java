package dev.keelson.acceptance.install;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Replicas;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/** Guests with DRBD as the nodes m1 and m2. The administrator's commands run outside of them, which is faster. */
final class ReplicaCluster implements AutoCloseable {
  static final int WITNESS = 3;

  private static final List<Integer> NODES = List.of(1, 2);
  private static final String API_ADDRESS = "10.0.0.100";
  /** A resynchronisation must last long enough to be interrupted. */
  private static final String AGENT_FLAGS = "--volume-bandwidth=8Mi";
  /** Opens only the ports that the manual names, so the agent has to open those of DRBD. */
  private static final String FIREWALL = """
      cat >/etc/firewall <<END
      *filter
      :INPUT DROP
      -A INPUT -i lo -j ACCEPT
      -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT
      $(printf -- '-A INPUT -p tcp --dport %s -j ACCEPT\\n' 22 2380 6443)
      COMMIT
      END
      cd /etc/systemd/system
      printf '[Service]\\nType=oneshot\\nExecStart=iptables-restore --noflush /etc/firewall\\n' >firewall.service
      ln -s ../firewall.service multi-user.target.wants""";

  final Site site = Site.ofUserModeGuests("replicas", "drbd-utils", "wireguard-tools");
  final Shell kubectl = OutsideServer.kubectl(site);

  private Optional<OutsideServer> server = Optional.empty();

  /** The nodes have busybox, and their traffic goes through WireGuard. */
  void startWithOutsideServer() {
    NODES.forEach(guest -> install(guest, addImages("images.tar")));
    InstalledCluster.inParallel(NODES, site::boot);
    server = Optional.of(new OutsideServer(site, "--failover=fast --pod-network=wireguard"));
    InstalledCluster.inParallel(NODES, this::join);
  }

  /** The nodes are also the servers, and have PostgreSQL and a firewall. */
  void startWithWitness() throws IOException {
    Postgres.writeImage(site.share().resolve("postgres.tar"));
    NODES.forEach(guest -> install(guest, addImages("postgres.tar") + FIREWALL));
    install(WITNESS, "");
    InstalledCluster.inParallel(List.of(1, 2, WITNESS), site::boot);
    var ticket = site.machine(1).succeeds("keelson init --api-virtual-address=%s %s | sed -n 's/.*join --as=server //p'"
        .formatted(API_ADDRESS, AGENT_FLAGS)).strip();
    site.machine(2).succeeds("keelson join --as=server " + ticket + " " + AGENT_FLAGS);
    site.machine(WITNESS).succeeds("keelson join --as=witness " + ticket);
    site.share("admin.conf", site.machine(1).succeeds("cat /var/lib/keelson/pki/admin.conf")
        .replaceFirst("https://[^:]+", "https://" + API_ADDRESS));
    NODES.forEach(this::awaitSupport);
    NODES.forEach(guest -> site.machine(guest).untilContains("-P INPUT DROP", "iptables -S INPUT"));
  }

  /** For a cluster with an outside server. */
  void add(int guest) {
    install(guest, addImages("images.tar"));
    site.boot(guest);
    join(guest);
  }

  private static String addImages(String archive) {
    return "install -D -t /var/lib/keelson-agent/images /mnt/" + archive + "\n";
  }

  private void install(int guest, String commands) {
    site.editDisk(guest, """
        KEELSON_AOT=off dpkg --install /mnt/keelson_*.deb; cp /mnt/caches/* /usr/lib/keelson/lib; mkdir /backups
        """ + commands);
  }

  private void join(int guest) {
    server.orElseThrow().join(guest, AGENT_FLAGS);
    awaitSupport(guest);
  }

  private void awaitSupport(int guest) {
    kubectl.untilContains(ReplicatedStorage.NODE_SUPPORT, "kubectl get node m" + guest + " -o yaml");
  }

  void awaitHealthy() {
    kubectl.untilContains("healthy", OutsideServer.keelson("status"));
  }

  /** For a cluster with a witness. Only the leader accepts the command, so the second call checks the result. */
  void makeLeader(int guest) {
    var move = "keelson-etcdctl move-leader $(keelson-etcdctl member list | awk -F', ' '$3 == \"m%d\" { print $1 }')"
        .formatted(guest);
    Await.until("m" + guest + " leads", kubectl.patience().dividedBy(2), site.machine(guest)::logs, () -> {
      site.machine(3 - guest).run(move);
      return site.machine(guest).run(move).exit() == 0;
    });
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
    server.ifPresent(OutsideServer::close);
    site.close();
  }
}
