package dev.keelson.agent.runtime.container;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeResolversTest {
  @Test
  void pods_ask_those_behind_a_name_server_that_only_the_node_reaches(@TempDir Path directory) throws IOException {
    var usual = Files.writeString(directory.resolve("usual"), "nameserver 127.0.0.53\noptions edns0\n");
    var behind = directory.resolve("behind");
    assertEquals("nameserver 127.0.0.53\noptions edns0\n", NodeResolvers.text(usual, behind));
    Files.writeString(behind, "nameserver 192.168.0.1\n");
    assertEquals("nameserver 192.168.0.1\n", NodeResolvers.text(usual, behind));
    Files.writeString(usual, "nameserver 192.168.0.2\n");
    assertEquals("nameserver 192.168.0.2\n", NodeResolvers.text(usual, behind));
    assertEquals("", NodeResolvers.text(directory.resolve("missing"), behind));
  }

  @Test
  void a_byte_order_mark_or_a_comment_in_latin1_does_not_matter(@TempDir Path directory) throws IOException {
    var missing = directory.resolve("missing");
    var file = Files.writeString(directory.resolve("resolv.conf"), "\uFEFFnameserver 10.0.0.1\r\n");
    assertEquals("nameserver 10.0.0.1\n", NodeResolvers.text(file, missing));
    Files.writeString(file, "; B\u00fcro\nnameserver 10.0.0.1\n", ISO_8859_1);
    assertEquals("; B\uFFFDro\nnameserver 10.0.0.1\n", NodeResolvers.text(file, missing));
  }
}
