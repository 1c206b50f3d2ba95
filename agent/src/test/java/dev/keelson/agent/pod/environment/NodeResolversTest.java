package dev.keelson.agent.pod.environment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeResolversTest {
  @TempDir
  private Path directory;

  private List<String> servers(Path file) throws IOException {
    return NodeResolvers.read(file, directory.resolve("behind")).servers();
  }

  @Test
  void the_servers_behind_the_stub_of_systemd_resolved_are_used() throws IOException {
    var usual = Files.writeString(directory.resolve("usual"), "nameserver 127.0.0.53\noptions edns0\nsearch .\n");
    assertEquals(List.of("127.0.0.53"), servers(usual));
    var behind = Files.writeString(directory.resolve("behind"), "# No DNS servers known.\nsearch .\n");
    assertEquals(List.of("127.0.0.53"), servers(usual));
    Files.writeString(behind, "nameserver 192.168.0.1\nsearch .\n");
    assertEquals(new DnsConfig(List.of("192.168.0.1"), List.of(), List.of()), NodeResolvers.read(usual, behind));
    Files.writeString(usual, "nameserver 192.168.0.2\n");
    assertEquals(List.of("192.168.0.2"), servers(usual));
    Files.writeString(usual, "nameserver 127.0.0.1\n");
    assertEquals(List.of("127.0.0.1"), servers(usual));
    assertEquals(List.of(), servers(directory.resolve("missing")));
  }

  @Test
  void a_byte_order_mark_or_a_comment_in_latin1_does_not_matter() throws IOException {
    var file = Files.writeString(directory.resolve("resolv.conf"), "\uFEFFnameserver 10.0.0.1\r\n");
    assertEquals(List.of("10.0.0.1"), servers(file));
    Files.writeString(file, "; B\u00fcro\nnameserver\t10.0.0.2", ISO_8859_1);
    assertEquals(List.of("10.0.0.2"), servers(file));
  }

  @Test
  void an_empty_path_means_no_file() throws IOException {
    assertEquals(Optional.empty(), NodeResolvers.of("").read());
  }
}
