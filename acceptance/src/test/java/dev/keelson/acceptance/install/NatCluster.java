package dev.keelson.acceptance.install;

import java.util.List;

/** The server m1, and the nodes m2 and m3 behind a masquerading router. Only m2 has {@code --node-external-ip}. */
final class NatCluster {
  static final List<Integer> MACHINES = List.of(1, 2, 3);
  static final List<Integer> BEHIND_ROUTER = List.of(2, 3);
  static final String ROUTER = "10.0.0.254";

  /** With random ports, no peer can guess an endpoint. */
  private static final String CREATE_ROUTER = """
      ip link add lan address 02:00:c0:a8:07:fe type bridge
      ip address add 192.168.7.254/24 dev lan
      ip link set lan up
      sysctl -qw net.ipv4.ip_forward=1
      nft -f - <<END
      table ip router {
        chain outbound {
          type nat hook postrouting priority 100
          ip saddr 192.168.7.0/24 ip daddr 10.0.0.0/24 masquerade fully-random
        }
        chain inbound {
          type filter hook forward priority 0
          iifname "bridge" oifname "lan" ct state new,invalid drop
        }
      }
      END
      """;

  private final Site site;
  private final Manual manual = Manual.install();

  NatCluster(Site site) {
    this.site = site;
    new InstalledCluster(site, manual).prepareDisk(manual.commands("Install the package"));
    site.outside().succeeds(CREATE_ROUTER);
    MACHINES.forEach(number -> bootNew(number).succeeds("install -Dt /var/lib/keelson-agent/images /mnt/images.tar"));
    BEHIND_ROUTER.forEach(this::moveBehindRouter);
    manual.learnTokens(server().succeeds("keelson init --pod-network=wireguard"));
    server().succeeds("[ -e .kube/config ] || install -D /var/lib/keelson/pki/admin.conf .kube/config");
    join(2, "--node-external-ip=" + ROUTER);
    join(3);
  }

  Shell server() {
    return site.machine(1);
  }

  /** Boots a machine in the server's network, with the package but without images. */
  Shell bootNew(int number) {
    site.copyDisk(InstalledCluster.TEMPLATE, number);
    var machine = site.boot(number);
    machine.succeeds("mkdir -p /dev/net; [ -e /dev/net/tun ] || mknod /dev/net/tun c 10 200"); // for wireguard-go
    return machine;
  }

  void moveBehindRouter(int number) {
    site.outside().succeeds("ip link set m" + number + " master lan");
    site.machine(number).succeeds("""
        ip address flush dev eth0
        ip address add 192.168.7.%d/24 dev eth0
        ip route replace default via 192.168.7.254""".formatted(number));
  }

  /** Returns when the node is Ready. */
  void join(int number, String... flags) {
    site.machine(number)
        .succeeds("keelson join " + manual.nodeToken() + "@https://10.0.0.1:6443 " + String.join(" ", flags));
  }

  void joinServer(int number) {
    manual.play("Add servers", site.machine(number));
  }
}
