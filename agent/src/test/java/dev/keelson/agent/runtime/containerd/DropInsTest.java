package dev.keelson.agent.runtime.containerd;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.runtime.registry.Registries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the containerd that is on the PATH, of any version; it only prints its configuration. */
final class DropInsTest {
  private static final String CRI = "plugins.\"io.containerd.grpc.v1.cri\"";

  @TempDir
  private Path root;

  private Path directory;

  @BeforeEach
  void requireContainerd() throws IOException {
    assumeTrue(Stream.of(System.getenv("PATH").split(":", -1))
        .anyMatch(place -> Files.isExecutable(Path.of(place, "containerd"))), "containerd is not installed");
    directory = Files.createDirectory(root.resolve("d"));
  }

  private ContainerdConfig config(Map<String, Registries.Login> logins) throws IOException, InterruptedException {
    return new ContainerdConfig(root, root, root, "our/pause", "crun",
        new RegistryHosts(Optional.of("http://mirror.test"), new Registries(Map.of(), logins, Map.of())))
        .withSystemdCgroup(true).withDropIns(DropIns.read(directory));
  }

  private String dump(ContainerdConfig config) throws IOException, InterruptedException {
    var file = Files.writeString(root.resolve("config.toml"), config.toml(true));
    return Tools.HOST.run("containerd", "--config", file.toString(), "config", "dump");
  }

  @Test
  void the_agents_own_configuration_loads_without_a_warning() throws IOException, InterruptedException {
    var dump = dump(config(Map.of()));
    assertFalse(dump.contains("level="), dump);
    assertTrue(Toml.parse(dump).path("plugins").path("io.containerd.nri.v1.nri").path("disable").asBoolean(true));
  }

  @Test
  void drop_ins_of_both_versions_add_to_the_agents_settings() throws IOException, InterruptedException {
    Files.writeString(directory.resolve("10-nvidia.toml"), """
        version = 2
        [%1$s.containerd.runtimes.nvidia]
          runtime_type = "io.containerd.runc.v2"
          runtime_engine = ""
          pod_annotations = ["a.example/*"]
        [%1$s.containerd.runtimes.nvidia.options]
          BinaryName = "replaced"
        """.formatted(CRI).replace("\n", "\r\n"), UTF_16);
    Files.writeString(directory.resolve("20-gvisor.toml"), """
        version = 3
        [plugins.'io.containerd.cri.v1.runtime'.containerd.runtimes]
          runsc.runtime_type = 'io.containerd.runsc.v1'
          nvidia.options = {BinaryName = '/usr/bin/nvidia-container-runtime', SystemdCgroup = false}
        [plugins.'io.containerd.cri.v1.images']
          snapshotter = 'native'
          registry.config_path = ''
        """);
    Files.writeString(directory.resolve("30-empty.toml"), "# nothing\n");
    Files.writeString(directory.resolve("40-old.toml.bak"), "not TOML");
    var password = "a'\"\\\n[b]";
    var cri = Toml.at(Toml.parse(dump(config(Map.of("r.test:5000", new Registries.Login("ann", password, "", ""))))),
        Toml.cri());
    assertEquals(List.of("our/pause", root.resolve("registries").toString(), password, "native", "crun",
            "/usr/bin/nvidia-container-runtime", "true", "a.example/*", "io.containerd.runsc.v1", ""),
        Stream.of("/sandbox_image", "/registry/config_path", "/registry/configs/r.test:5000/auth/password",
            "/containerd/snapshotter", "/containerd/runtimes/runc/options/BinaryName",
            "/containerd/runtimes/nvidia/options/BinaryName", "/containerd/runtimes/nvidia/options/SystemdCgroup",
            "/containerd/runtimes/nvidia/pod_annotations/0", "/containerd/runtimes/runsc/runtime_type",
            "/containerd/runtimes/runsc/options/SystemdCgroup").map(key -> cri.at(key).asText()).toList());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      [plugins                                              | line 1: invalid TOML
      oom_score = “1”                                       | line 1: invalid TOML
      version = 1                                           | use the format of version 2, 3 or 4
      plugins.'io.containerd.server.v1.grpc'.address = '/x' | grpc.address cannot be set in a drop-in
      root = '/x'                                           | root cannot be set in a drop-in; use --data-dir
      disabled_plugins = ['cri']                            | disables the CRI plugin
      oom_score = 'low'                                     | containerd refuses it: oom_score:
      oom_scor = 1                                          | has no setting oom_scor; did you mean oom_score?
      plugins.cri.enable_selinux = true                     | has no plugin cri
      plugins = 1                                           | containerd refuses it
      CRI.enable_selinux = 'yes'                            | containerd refuses it
      CRI.sandbox_image = 'x'                               | use --pause-image
      CRI.systemd_cgroup = true                             | the agent chooses the cgroup driver
      CRI.registry.mirrors.a.endpoint = ['b']               | registries.yaml
      CRI.registry.configs.a.tls.ca_file = 'b'              | registries.yaml
      CRI.registry.config_path = '/etc/containerd/certs.d'  | would disable registries.yaml and --registry-mirror
      CRI.containerd.snapshotter = 'overlay'                | has no snapshotter overlay
      CRI.containerd.default_runtime_name = 'kata'          | no such runtime is defined
      CRI.containerd.runtime.a.runtime_type = 'b'           | containerd.runtime; did you mean runtimes?
      CRI.containerd.runtimes.a.options.BinaryName = 'b'    | runtime a has no runtime_type
      CRI.containerd.runtimes.runc.options.BinaryNam = 'b'  | did you mean BinaryName?
      """)
  void a_mistake_is_one_sentence_that_names_the_file(String line, String expected) throws IOException {
    var file = Files.writeString(directory.resolve("a.toml"), line.replace("CRI", CRI));
    Files.writeString(directory.resolve("b.toml"), "debug.level = 'info'");
    var message = String.valueOf(assertThrows(IOException.class, () -> config(Map.of())).getMessage());
    assertTrue(message.startsWith(file.toString()) && message.contains(expected) && !message.contains("\n"), message);
  }

  @Test
  void the_listeners_of_version_4_work_with_every_containerd() throws IOException, InterruptedException {
    Files.writeString(directory.resolve("a.toml"), """
        version = 4
        [plugins]
          'io.containerd.server.v1.metrics'.address = '127.0.0.1:1338'
          'io.containerd.server.v1.grpc-tcp' = {address = '127.0.0.1:1339', max_recv_message_size = 4096}
        """);
    var loaded = Toml.parse(dump(config(Map.of())));
    assertEquals(List.of("127.0.0.1:1338", "127.0.0.1:1339", "4096", root.resolve("containerd.sock").toString()),
        Stream.of("/metrics/address", "/grpc/tcp_address", "/grpc/max_recv_message_size", "/grpc/address")
            .map(key -> loaded.at(key).asText()).toList());
  }

  @Test
  void an_old_drop_in_is_recognised_in_a_dump_of_version_4() throws IOException {
    var loaded = Toml.parse("""
        version = 4
        [plugins]
          'io.containerd.server.v1.metrics'.address = '127.0.0.1:1338'
          'io.containerd.metrics.v1.grpc-prometheus'.grpc_histogram = true
          'io.containerd.server.v1.debug'.address = '/run/debug.sock'
          'io.containerd.cri.v1.runtime' = {cdi_spec_dirs = ['/etc/cdi'], cni = {bin_dirs = ['/cni']}}
        """);
    var file = directory.resolve("a.toml");
    ConfigDump.requireKeys(DropIn.read(Files.writeString(file, """
        metrics = {address = '127.0.0.1:1338', grpc_histogram = true}
        debug.address = '/run/debug.sock'
        %s = {enable_cdi = true, cni = {bin_dir = '/cni'}}
        """.formatted(CRI))), loaded);
    for (var ignored : List.of(CRI + ".enable_cdi = false", CRI + ".cni.bin_dir = '/other'", "metrics.port = 1")) {
      var dropIn = DropIn.read(Files.writeString(file, ignored));
      assertThrows(IOException.class, () -> ConfigDump.requireKeys(dropIn, loaded), ignored);
    }
  }
}
