package dev.keelson.acceptance.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.acceptance.cluster.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members, etcdctl and the gateway find each other by a domain's SRV records, as the real ones do. */
@Tag("store")
final class DiscoveryIT {
  private static final Path RESOURCES = Path.of("src", "test", "resources").toAbsolutePath();
  private static final int MINUTES_MAX = 8;

  /** A name, a type, data. The clients of a cluster called blue are one of its members. */
  private static final List<String> RECORDS = List.of(
      "m1.example.test. A 127.0.0.1",
      "m2.example.test. A 127.0.0.1",
      "m3.example.test. A 127.0.0.1",
      "_etcd-server._tcp.example.test. SRV 0 0 2380 m1.example.test.",
      "_etcd-server._tcp.example.test. SRV 0 0 22380 m2.example.test.",
      "_etcd-server._tcp.example.test. SRV 0 0 32380 m3.example.test.",
      "_etcd-client._tcp.example.test. SRV 1 0 2379 m1.example.test.",
      "_etcd-client._tcp.example.test. SRV 2 0 22379 m2.example.test.",
      "_etcd-client._tcp.example.test. SRV 3 0 32379 m3.example.test.",
      "_etcd-client-blue._tcp.example.test. SRV 0 0 22379 m2.example.test.",
      "m1.secure.test. A 127.0.0.1",
      "_etcd-client-ssl._tcp.secure.test. SRV 0 0 2379 m1.secure.test.",
      "m1.named.test. A 127.0.0.1",
      "_etcd-client-ssl._tcp.named.test. SRV 0 0 22379 m1.named.test.",
      "_etcd-client._tcp.plain.test. SRV 0 0 2379 m1.plain.test.");

  private static final String BY_DNS = "--discovery-srv=example.test";

  /** etcd 3.4 finds members by DNS only if there are records for TLS, too; later ones, as ours, do not need them. */
  private static final String BY_LIST = "--initial-cluster=m1=http://m1.example.test:2380,"
      + "m2=http://m2.example.test:22380,m3=http://m3.example.test:32380";

  @TempDir Path home;

  @Test
  void everybody_is_found() throws Exception {
    var expected = play("discovery.sh", Program.reference().executable(), Program.etcdctl(), "founding=" + BY_LIST);
    var founding = Program.underTest().isReference() ? BY_LIST : BY_DNS;
    assertEquals(expected, play("discovery.sh", Program.underTest().executable(), Program.etcdctlUnderTest(),
        "founding=" + founding));
  }

  @Test
  void members_prove_that_the_domain_is_theirs() throws Exception {
    var expected = play("discovery-tls.sh", Program.reference().executable(), Program.etcdctl(), "checks=");
    var checks = Program.underTest().isReference() ? "checks=" : "checks=yes";
    assertEquals(expected, play("discovery-tls.sh", Program.underTest().executable(), Program.etcdctlUnderTest(),
        checks));
  }

  private String play(String script, Path etcd, Path etcdctl, String variable) throws Exception {
    Machines.assumePossible();
    var work = Files.createTempDirectory(home, "network-");
    Files.write(work.resolve("records"), RECORDS);
    Files.writeString(work.resolve("resolv.conf"), "nameserver 127.0.0.1\n");
    try (var network = LinuxNamespaces.open()) {
      network.run("mount --bind " + work.resolve("resolv.conf") + " /etc/resolv.conf");
      var server = start(network, work, Path.of(System.getProperty("java.home"), "bin", "java").toString(),
          "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), NameServer.class.getName(),
          "records");
      try (var said = server.inputReader(StandardCharsets.UTF_8)) {
        assertEquals("ready", said.readLine());
        return run(start(network, work, "env", "etcd=" + etcd, "etcdctl=" + etcdctl,
            variable, "bash", RESOURCES.resolve(script).toString()));
      } finally {
        server.destroyForcibly();
      }
    }
  }

  private static Process start(LinuxNamespaces network, Path work, String... words) throws IOException {
    var command = new ArrayList<>(network.commandPrefix());
    command.add("--wd=" + work);
    command.addAll(List.of(words));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(Program.SHORT_LIVED);
    return builder.start();
  }

  private static String run(Process script) throws IOException, InterruptedException {
    var watchdog = Thread.ofVirtual().start(() -> {
      try {
        if (!script.waitFor(MINUTES_MAX, TimeUnit.MINUTES)) {
          script.descendants().forEach(ProcessHandle::destroyForcibly);
          script.destroyForcibly();
        }
      } catch (InterruptedException calledOff) {
        Thread.currentThread().interrupt();
      }
    });
    try {
      return new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } finally {
      watchdog.interrupt();
      script.destroyForcibly();
    }
  }
}
