package dev.keelson.agent.node.join;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KnownServersTest {
  @TempDir
  private Path data;

  private Path kubeconfig() {
    return data.resolve("kubeconfig");
  }

  @BeforeEach
  void joins_a_new_cluster() throws IOException {
    var identity = NodeCredentials.selfSigned(new Issuer(InstantSource.system(), new SecureRandom()), "n1",
        new ServingNames(List.of("n1"), List.of()), Duration.ofDays(1));
    Files.writeString(kubeconfig(), new Kubeconfig("https://api.test", identity.chain(), "n1", identity).yaml());
  }

  private KnownServers start() throws IOException {
    return KnownServers.open(data, List.of(kubeconfig()), List.of());
  }

  private static List<EndpointSlice> slice(String name, String... addresses) {
    var slice = JsonNodeFactory.instance.objectNode();
    slice.putObject("metadata").put("name", name);
    slice.putArray("ports").addObject().put("port", 6443);
    var endpoints = slice.putArray("endpoints");
    Stream.of(addresses).forEach(address -> endpoints.addObject().putArray("addresses").add(address));
    return List.of(EndpointSlice.of(slice));
  }

  @Test
  void servers_are_known_after_a_restart() throws IOException {
    start().update(slice("kubernetes", "10.0.0.2", "fd00::1"));
    assertEquals(List.of("https://10.0.0.2:6443", "https://[fd00::1]:6443"), start().learned().urls());
  }

  @Test
  void a_server_that_left_is_forgotten_at_the_next_change() throws IOException {
    start().update(slice("kubernetes", "10.0.0.1", "10.0.0.2"));
    start().update(slice("kubernetes", "10.0.0.2"));
    start().update(slice("kubernetes", "10.0.0.2"));
    assertEquals(List.of("https://10.0.0.2:6443", "https://10.0.0.1:6443"), start().learned().urls());
    start().update(slice("kubernetes", "10.0.0.2", "10.0.0.3"));
    assertEquals(List.of("https://10.0.0.2:6443", "https://10.0.0.3:6443"), start().learned().urls());
  }

  @Test
  void empty_endpoints_and_slices_of_others_change_nothing() throws IOException {
    var known = start();
    known.update(slice("kubernetes", "10.0.0.1"));
    known.update(slice("kubernetes"));
    known.update(slice("mine", "10.0.0.9"));
    assertEquals(List.of("https://10.0.0.1:6443"), known.learned().urls());
  }

  @Test
  void servers_of_another_cluster_are_not_used() throws IOException {
    start().update(slice("kubernetes", "10.0.0.1"));
    joins_a_new_cluster();
    assertEquals(List.of(), start().learned().urls());
  }

  @Test
  void nothing_is_learned_if_public_authorities_are_trusted() throws IOException {
    Files.writeString(kubeconfig(), Files.readString(kubeconfig()).replaceAll(".*certificate-authority.*\n", ""));
    var known = start();
    known.update(slice("kubernetes", "10.0.0.1"));
    assertEquals(List.of(), known.learned().urls());
  }

  @Test
  void a_kubeconfig_with_a_token_is_enough() throws IOException {
    Files.writeString(kubeconfig(), Files.readString(kubeconfig()).replaceAll(".*client-certificate-data.*\n", "")
        .replaceAll("client-key-data.*", "token: secret"));
    start().update(slice("kubernetes", "10.0.0.1"));
    assertEquals(List.of("https://10.0.0.1:6443"), start().learned().urls());
  }

  @Test
  void a_damaged_file_does_not_prevent_the_start() throws IOException {
    Files.writeString(data.resolve(KnownServers.FILE), "{\"clu");
    assertEquals(List.of(), start().learned().urls());
  }
}
