package dev.keelson.orchestrator.operations.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.config.TcpAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JoinDefaultsTest {
  @TempDir
  private Path data;

  private Settings settings(boolean joins, Map<String, String> environment, String... flags) throws Exception {
    var arguments = Stream.concat(Stream.of("--data-dir=" + data), Stream.of(flags)).toList();
    return read(new JoinDefaults(arguments, environment)
        .withDefaults(read(arguments, environment), joins, "North", "10.0.0.2"), environment);
  }

  private static Settings read(List<String> arguments, Map<String, String> environment) throws Exception {
    var keys = Map.of("peer-cert-file", "peer.crt", "peer-key-file", "peer.key");
    return ((Settings.Request.Start) Settings.read(arguments, environment, _ -> keys)).settings();
  }

  private static String summary(Settings settings) {
    return settings.member().name() + " " + settings.cluster().peerUrls() + " "
        + settings.member().peerPlaces().stream().map(TcpAddress::url).toList();
  }

  @Test
  void a_joining_server_has_its_host_name_and_advertised_address() throws Exception {
    assertEquals("north [https://10.0.0.2:2380] [https://10.0.0.2:2380]", summary(settings(true, Map.of())));
    assertEquals("default [http://localhost:2380] [http://localhost:2380]", summary(settings(false, Map.of())));
  }

  @Test
  void one_peer_flag_implies_the_other() throws Exception {
    assertEquals("b [https://10.0.0.2:2381] [https://0.0.0.0:2381]",
        summary(settings(true, Map.of("ETCD_NAME", "b"), "--listen-peer-urls", "https://0.0.0.0:2381")));
    assertEquals("b [https://b.example:2381] [https://0.0.0.0:2381]",
        summary(settings(true, Map.of(), "-name=b", "--initial-advertise-peer-urls=b.example:2381")));
  }

  @Test
  void a_member_keeps_what_it_joined_with() throws Exception {
    Files.createDirectories(data.resolve("member"));
    Files.createFile(data.resolve("member/identity"));
    assertEquals("default", settings(true, Map.of()).member().name(), "the first server has not joined");
    new JoinedState("b", List.of("https://10.0.0.7:2380"), List.of(), true).write(data);
    for (boolean joins : List.of(true, false)) {
      assertEquals("b [https://10.0.0.7:2380] [https://10.0.0.7:2380]", summary(settings(joins, Map.of())));
    }
  }
}
