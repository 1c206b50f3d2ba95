package dev.keelson.serving.owner;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SocketOwnersTest {
  private static final SocketOwners OWNERS = new SocketOwners(Administrators.SELF);

  private static Connection ends(Socket accepted) {
    return new Connection(
        (InetSocketAddress) accepted.getRemoteSocketAddress(), (InetSocketAddress) accepted.getLocalSocketAddress());
  }

  @ParameterizedTest
  @CsvSource({"INET, 127.0.0.1", "INET6, 127.0.0.1", "INET6, ::1"})
  void a_socket_has_its_owner_until_it_is_closed(StandardProtocolFamily family, String address) throws Exception {
    assumeTrue(family == StandardProtocolFamily.INET
        || NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) != null, "needs IPv6");
    try (var listener = new ServerSocket(0, 1, InetAddress.ofLiteral(address))) {
      var client = SocketChannel.open(family);
      client.connect(listener.getLocalSocketAddress());
      try (var accepted = listener.accept()) {
        var ends = ends(accepted);
        try (client) {
          assertTrue(OWNERS.isOneOf(Administrators.defaults(), ends));
          assertFalse(OWNERS.isOneOf(Set.of(4711L), ends));
          assertFalse(OWNERS.exceptProcess(ProcessHandle.current().pid()).isOneOf(Administrators.defaults(), ends));
          client.shutdownOutput();
          assertTrue(OWNERS.isOneOf(Administrators.defaults(), ends));
        }
        assertFalse(OWNERS.isOneOf(Administrators.defaults(), ends));
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
      "/, etcdctl, 7, /user.slice/session-1.scope, true",
      "/, curl, 7\t1, /system.slice/docker-1.scope, false",
      "/, curl, 7, /kubepods/besteffort/pod0123abcd-1/c, false",
      "/, curl, 7, /kubepods.slice/kubepods-pod0123abcd_1.slice/c.scope, false",
      "/, curl, 7, /../../pod0123abcd-1/c, false",
      "/, java dev.keelson.dist.Main server --name m1, 7, /, false",
      "/, java dev.keelson.dist.Main apiserver, 7, /, true",
      "/, containerd, 7, /system.slice/keelson-agent.service, false",
      "/kubepods/pod0123abcd/c, etcdctl, 7, /kubepods/pod0123abcd/c, true",
      "/kubepods/pod0123abcd/c, curl, 7, /kubepods/pod9999abcd/c, false"})
  void root_counts_only_outside_containers_and_their_runtime(
      String serverGroup, String name, String pids, String group, boolean counts, @TempDir Path proc) throws Exception {
    var server = process(proc.resolve("5"), "java", "5", serverGroup);
    // The address is the same in either byte order.
    Files.writeString(Files.createDirectory(server.resolve("net")).resolve("tcp"),
        "   0: 7F00007F:9C40 7F00007F:094B 01 00000000:00000000 00:00000000 00000000     0        0 99 1\n");
    var ends = new Connection(new InetSocketAddress("127.0.0.127", 40_000), new InetSocketAddress("127.0.0.127", 2379));
    var client = process(proc.resolve("7"), name, pids, group);
    assertFalse(new SocketOwners(server).isOneOf(Set.of(0L), ends), "no process holds the socket");
    Files.createSymbolicLink(client.resolve("fd/3"), Path.of("socket:[99]"));
    assertEquals(counts, new SocketOwners(server).isOneOf(Set.of(0L), ends));
  }

  private static Path process(Path directory, String name, String pids, String group) throws IOException {
    Files.createDirectories(directory.resolve("fd"));
    Files.writeString(directory.resolve("comm"), name + "\n");
    Files.writeString(directory.resolve("cmdline"), name.replace(' ', '\0') + "\0");
    Files.writeString(directory.resolve("status"), "Uid:\t0\t0\t0\t0\nNSpid:\t" + pids + "\n");
    Files.writeString(directory.resolve("cgroup"), "0::" + group + "\n");
    return directory;
  }
}
