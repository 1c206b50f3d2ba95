package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.config.ConfigException;
import dev.keelson.api.etcd.config.Settings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class StoreExposureTest {
  private static StoreExposure exposure(String... flags) throws ConfigException {
    return new StoreExposure(
        assertInstanceOf(Settings.Request.Start.class, Settings.read(List.of(flags), Map.of())).settings());
  }

  private static StoreExposure listening(String urls) throws ConfigException {
    return exposure("--listen-client-urls=" + urls, "--advertise-client-urls=http://127.0.0.1:2379");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://127.0.0.1:2379", "http://localhost:2379", "http://[::1]:2379"})
  void on_this_machine_alone_plain_urls_are_fine(String url) throws Exception {
    assertEquals(List.of(), listening(url).warnings(false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://10.89.0.11:2379", "http://0.0.0.0:2379", "http://127.0.0.1:1,http://[::]:2379"})
  void what_others_reach_is_restricted_unless_it_is_asked_for(String urls) throws Exception {
    var refused = listening(urls).warnings(false).getFirst();
    assertTrue(refused.contains("other machines are denied access to keys under /registry"), refused);
    assertTrue(refused.contains("--insecure-client-urls"), refused);
    assertEquals(1, listening(urls).warnings(true).size());
    assertTrue(listening(urls).warnings(true).getFirst().contains("without Kubernetes authorization"));
  }

  @Test
  void https_is_warned_of_where_nobody_proves_who_he_is() throws Exception {
    var url = List.of("--listen-client-urls=https://10.0.0.1:2379", "--advertise-client-urls=https://10.0.0.1:2379",
        "--cert-file=c", "--key-file=k").toArray(String[]::new);
    assertEquals(1, exposure(url).warnings(false).size());
    assertEquals(List.of(), exposure(url[0], url[1], url[2], url[3], "--trusted-ca-file=ca").warnings(false));
  }

  @Test
  void plain_peers_are_warned_of() throws Exception {
    var warnings = exposure("--listen-peer-urls=http://10.0.0.1:2380",
        "--initial-advertise-peer-urls=http://10.0.0.1:2380", "--initial-cluster=default=http://10.0.0.1:2380")
        .warnings(false);
    assertTrue(warnings.getFirst().contains("can act as a member and read all data"), warnings.toString());
  }

  @Test
  void peers_that_need_no_certificates_are_warned_of() throws Exception {
    var url = "--listen-peer-urls=https://10.0.0.1:2380";
    for (var exposure : List.of(exposure(url, "--peer-auto-tls"),
        exposure(url, "--peer-cert-file=c", "--peer-key-file=k"))) {
      var warning = exposure.warnings(false).getFirst();
      assertTrue(warning.contains("without --peer-trusted-ca-file: anyone who can connect"), warning);
    }
    assertEquals(List.of(), exposure(url, "--peer-cert-file=c", "--peer-key-file=k", "--peer-trusted-ca-file=ca")
        .warnings(false));
  }
}
