package dev.keelson.api.etcd;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The settings of the members m0, m1 and m2 of one cluster on loopback. */
record ThreeMembers(Path home, List<String> peers) {
  /** @param network such as 127.0.49; on 127.0.0.1, an outgoing connection could take a port */
  static ThreeMembers onFreePorts(Path home, String network) throws IOException {
    var peers = new ArrayList<String>();
    for (int i = 1; i <= 3; i++) {
      try (var free = new ServerSocket(0, 1, InetAddress.ofLiteral(network + "." + i))) {
        peers.add("http://" + free.getInetAddress().getHostAddress() + ":" + free.getLocalPort());
      }
    }
    return new ThreeMembers(home, List.copyOf(peers));
  }

  Settings settings(int index, String... flags) throws ConfigException {
    var words = new ArrayList<>(List.of("--name=m" + index, "--data-dir=" + home.resolve("m" + index),
        "--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:2379",
        "--listen-peer-urls=" + peers.get(index), "--initial-advertise-peer-urls=" + peers.get(index),
        "--election-timeout=2000",
        "--initial-cluster=m0=%s,m1=%s,m2=%s".formatted(peers.get(0), peers.get(1), peers.get(2))));
    words.addAll(List.of(flags));
    return assertInstanceOf(Settings.Request.Start.class, Settings.read(words, Map.of())).settings();
  }
}
