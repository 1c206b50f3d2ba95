package dev.keelson.localcluster.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SettingsTest {
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      NODES       | 1              | 2
      NETWORK     | 172.29         | 172.256
      NETWORK     | 10.0           | 127.0
      NETWORK     | 223.255        | 10.01
      PORT_BASE   | 1024           | 80
      PORT_BASE   | 65500          | 65530
      REGISTRIES  | a.test:65535   | a.test:65536
      REGISTRIES  | none           | a.test
      OCI_RUNTIME | crun,runc,crun | crun,runc
      PROXY_MODE  | iptables       | ipvs
      DNS         | 1.2.3.4,5.6.7.8| 1.2.3.4,
      DNS         | 10.0.0.53      | 127.0.0.53
      POD_NETWORK | none           | flannel
      DISABLE     | dns,servicelb  | dns,traefik
      HOLLOW      | 0              | -1
      """)
  void values_are_checked(Setting setting, String valid, String invalid) {
    assertEquals(Optional.empty(), setting.problem(valid));
    assertTrue(setting.problem(invalid).isPresent());
  }

  @Test
  void saved_settings_are_read_again_also_after_an_editor_on_windows() throws IOException {
    var settings = new Settings(Map.of(Setting.EGRESS, "true", Setting.KUBECONFIG, "/home/a b/c=d"));
    var edited = ("\uFEFF" + settings.text().replace("\n", " \r\n")).getBytes(StandardCharsets.UTF_16LE);
    assertEquals(settings, Settings.parse(TextFile.decode("up.conf", edited)));
  }

  @Test
  void a_mistake_in_the_file_names_its_line() {
    assertEquals("up.conf, line 2: nodes must be 1 or 3",
        assertThrows(IOException.class, () -> Settings.parse(new TextFile("up.conf", "\nnodes=2"))).getMessage());
    assertThrows(IOException.class, () -> Settings.parse(new TextFile("up.conf", "node=1")));
  }

  /** Clusters of earlier versions have these, and ./dev computes them too. */
  @Test
  void names_addresses_and_ports_are_stable() {
    var usual = new Layout(Path.of("/src/keelson/run"), Settings.DEFAULT);
    assertEquals("k8cb17-hub", usual.name("hub"));
    assertEquals(List.of("10.89.0.13", "fd00:10:89::13", 32_379, 26_443, 2382),
        List.of(usual.ipv4().node(2), usual.ipv6().node(2), usual.clientPort(2), usual.apiPort(2), usual.proxyPort()));
    var moved = Examples.layout(Map.of(Setting.NETWORK, "172.29", Setting.PORT_BASE, "12000"));
    assertEquals(List.of("172.29.0.2", "172.29.64.0/18", "fd00:172:29:200::/112", 12_010, 12_012), List.of(
        moved.ipv4().machine(), moved.ipv4().pods(), moved.ipv6().services(), moved.clientPort(1), moved.apiPort(1)));
  }
}
