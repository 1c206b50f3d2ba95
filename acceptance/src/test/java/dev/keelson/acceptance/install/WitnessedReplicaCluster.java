package dev.keelson.acceptance.install;

import dev.keelson.acceptance.cluster.Await;
import java.io.IOException;
import java.util.List;

/** The nodes are also the servers, and have PostgreSQL and a firewall. A third guest is their witness. */
final class WitnessedReplicaCluster extends ReplicaCluster {
  static final int WITNESS = 3;

  private static final String API_ADDRESS = "10.0.0.100";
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

  void start() throws IOException {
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

  /** Only the leader accepts the command, so the second call checks the result. */
  void makeLeader(int guest) {
    var move = "keelson-etcdctl move-leader $(keelson-etcdctl member list | awk -F', ' '$3 == \"m%d\" { print $1 }')"
        .formatted(guest);
    Await.until("m" + guest + " leads", kubectl.patience().dividedBy(2), site.machine(guest)::logs, () -> {
      site.machine(3 - guest).run(move);
      return site.machine(guest).run(move).exit() == 0;
    });
  }
}
