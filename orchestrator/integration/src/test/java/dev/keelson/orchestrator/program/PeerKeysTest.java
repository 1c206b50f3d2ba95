package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.orchestrator.storage.ReservedPort;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeerKeysTest {
  private static final String URL = "https://127.0.0.1:1";

  @TempDir
  private Path directory;

  private static Settings settings(Path home, String url, String cluster, String... more) throws Exception {
    var flags = new ArrayList<>(List.of("--name=" + home.getFileName(), "--data-dir=" + home.resolve("data"),
        "--listen-client-urls=http://127.0.0.1:0", "--advertise-client-urls=http://127.0.0.1:2379",
        "--listen-peer-urls=" + url, "--initial-advertise-peer-urls=" + url, "--initial-cluster=" + cluster));
    flags.addAll(List.of(more));
    var request = Settings.read(flags, Map.of(), PeerKeys.in(home.resolve("pki"))::flags);
    return assertInstanceOf(Settings.Request.Start.class, request).settings();
  }

  private static void copyAuthority(Path from, Path to) throws IOException {
    Files.createDirectories(to.resolve("pki/etcd"));
    for (var name : List.of("pki/etcd/ca.crt", "pki/etcd/ca.key")) {
      Files.copy(from.resolve(name), to.resolve(name));
    }
  }

  @Test
  void members_with_copies_of_one_authority_find_each_other() throws Exception {
    var homes = List.of(directory.resolve("one"), directory.resolve("other"));
    var parts = new Closer();
    var urls = List.of("https://127.0.0.1:" + parts.add(new ReservedPort()).number(),
        "https://127.0.0.1:" + parts.add(new ReservedPort()).number());
    var cluster = "one=" + urls.getFirst() + ",other=" + urls.getLast();
    var first = settings(homes.getFirst(), urls.getFirst(), cluster);
    PeerKeys.in(homes.getFirst().resolve("pki")).ensure(first);
    copyAuthority(homes.getFirst(), homes.getLast());
    var second = settings(homes.getLast(), urls.getLast(), cluster);
    PeerKeys.in(homes.getLast().resolve("pki")).ensure(second);
    try {
      var members = List.of(parts.add(RunningMember.start(first, (_, _) -> { })),
          parts.add(RunningMember.start(second, (_, _) -> { })));
      for (var member : members) {
        member.ready().get(60, TimeUnit.SECONDS);
      }
    } finally {
      parts.close();
    }
  }

  @Test
  void who_names_certificates_or_wants_no_tls_gets_none() throws Exception {
    var home = directory.resolve("one");
    var keys = PeerKeys.in(home.resolve("pki"));
    keys.ensure(settings(home, "http://127.0.0.1:1", "one=http://127.0.0.1:1"));
    var own = settings(home, URL, "one=" + URL, "--peer-cert-file=c", "--peer-key-file=k");
    keys.ensure(own);
    assertEquals("c", own.member().peerTls().own().certificate());
    assertEquals("", own.member().peerTls().clients().authorities());
    assertFalse(Files.exists(home));
  }

  private static Settings read(Path home, String... flags) throws Exception {
    var all = new ArrayList<>(List.of("--name=a", "--data-dir=" + home.resolve("data")));
    all.addAll(List.of(flags));
    var request = Settings.read(all, Map.of(), PeerKeys.in(home.resolve("pki"))::flags);
    return assertInstanceOf(Settings.Request.Start.class, request).settings();
  }

  @Test
  void members_speak_tls_unless_their_urls_say_otherwise() throws Exception {
    var home = directory.resolve("new");
    var alone = read(home);
    assertTrue(alone.member().peerPlaces().getFirst().secure());
    assertEquals(List.of("https://localhost:2380"), alone.cluster().initial().peerUrls().get("a"));
    var three = read(home, "--listen-peer-urls=10.0.0.1:2380", "--initial-advertise-peer-urls=10.0.0.1:2380",
        "--initial-cluster=a=10.0.0.1:2380,b=[fd00::2]:2380,c=https://10.0.0.3:2380");
    assertTrue(three.member().peerPlaces().getFirst().secure());
    assertEquals(List.of("https://10.0.0.1:2380"), three.cluster().peerUrls());
    assertEquals(Map.of("a", List.of("https://10.0.0.1:2380"), "b", List.of("https://[fd00::2]:2380"),
        "c", List.of("https://10.0.0.3:2380")), three.cluster().initial().peerUrls());
    var plain = read(home, "--initial-advertise-peer-urls=http://localhost:2380");
    assertFalse(plain.member().peerPlaces().getFirst().secure());
  }

  @Test
  void a_member_that_began_without_tls_goes_on_without() throws Exception {
    var home = directory.resolve("old");
    Files.createDirectories(home.resolve("data/member"));
    assertFalse(read(home).member().peerPlaces().getFirst().secure());
    Files.createDirectories(home.resolve("pki/etcd"));
    Files.writeString(home.resolve("pki/etcd/peer.crt"), "x");
    assertTrue(read(home).member().peerPlaces().getFirst().secure());
  }

  @Test
  void a_copy_without_the_authoritys_key_is_told_so() throws Exception {
    var home = directory.resolve("one");
    Files.createDirectories(home.resolve("pki/etcd"));
    Files.writeString(home.resolve("pki/etcd/ca.crt"), "x");
    var settings = settings(home, URL, "one=" + URL);
    var refused = assertThrows(IOException.class, () -> PeerKeys.in(home.resolve("pki")).ensure(settings));
    assertTrue(String.valueOf(refused.getMessage()).contains("has ca.crt without ca.key"), refused.toString());
  }
}
