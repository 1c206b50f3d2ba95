package dev.keelson.agent.runtime.container;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.device.CdiSpecs;
import dev.keelson.agent.device.DeviceFailure;
import dev.keelson.agent.runtime.config.CdiEdits;
import dev.keelson.agent.runtime.cri.proto.ContainerConfig;
import dev.keelson.agent.runtime.cri.proto.KeyValue;
import dev.keelson.agent.runtime.cri.proto.Mount;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import dev.keelson.agent.runtime.cri.proto.VersionResponse;
import dev.keelson.orchestrator.fixture.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CdiDevicesTest {
  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      containerd | 1.6.20~ds1 | {}                  | false
      containerd | v1.7.1     | {"enableCDI":true}  | false
      containerd | v1.7.13    | {"enableCDI":true}  | true
      containerd | 1.7.24     | {"enableCDI":false} | false
      containerd | v2.1.9     | {"enableCDI":false} | false
      containerd | v2.3.0     | {}                  | true
      cri-o      | 1.33.0     | {}                  | true
      """)
  void only_a_runtime_that_reads_cdi_names_gets_them(String name, String version, String config, boolean supported) {
    assertEquals(supported, CdiDevices.isSupported(
        VersionResponse.newBuilder().setRuntimeName(name).setRuntimeVersion(version).build(),
        StatusResponse.newBuilder().putInfo("config", config).build()));
  }

  @Test
  void for_other_runtimes_the_edits_of_the_file_and_the_named_device_are_applied() throws Exception {
    var fixed = Files.createDirectories(directory.resolve("etc"));
    Files.writeString(fixed.resolve("gpu.json"), "{\"kind\": \"example.com/gpu\", \"devices\": [{\"name\": \"a\"}]}");
    Files.writeString(directory.resolve("damaged.json"), "{");
    Files.writeString(directory.resolve("gpu.yaml"), """
        kind: example.com/gpu
        containerEdits: {env: [DRIVER=1], hooks: []}
        devices:
        - name: a
          containerEdits:
            env: [GPU=a=0]
            deviceNodes: [{path: /dev/gpu, hostPath: /dev/zero}]
            mounts: [{hostPath: %s, containerPath: /lib/gpu, options: [ro, bind]}]
            additionalGids: [44]
        - {name: b, containerEdits: {env: [OTHER=b]}}
        """.formatted(fixed));
    var specs = new CdiSpecs(List.of(fixed, directory));
    var config = ContainerConfig.newBuilder().addEnvs(KeyValue.newBuilder().setKey("GPU"));
    for (var edits : specs.edits(List.of("example.com/gpu=a"))) {
      CdiEdits.apply(edits, config);
    }
    assertEquals(List.of("DRIVER 1", "GPU a=0"),
        config.getEnvsList().stream().map(each -> each.getKey() + " " + each.getValue().toStringUtf8()).toList());
    var device = config.getDevices(0);
    assertEquals("/dev/gpu /dev/zero rwm",
        String.join(" ", device.getContainerPath(), device.getHostPath(), device.getPermissions()));
    assertEquals(
        Mount.newBuilder().setHostPath(fixed.toString()).setContainerPath("/lib/gpu").setReadonly(true).build(),
        config.getMounts(0));
    assertEquals(List.of(44L), config.getLinux().getSecurityContext().getSupplementalGroupsList());
    var unknown = assertThrows(DeviceFailure.class, () -> specs.edits(List.of("example.com/gpu=c"))).text();
    assertTrue(unknown.startsWith("unresolvable CDI device example.com/gpu=c") && unknown.contains("damaged.json"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      hooks: [{path: /bin/true}]                 | "hooks"
      mounts: [{hostPath: /, options: [nosuid]}] | the mount option "nosuid"
      mounts: [{hostPath: tmpfs, type: tmpfs}]   | a mount of type "tmpfs"
      deviceNodes: [{path: /dev/gpu, gid: 44}]   | the device setting "gid"
      """)
  void an_edit_that_cri_cannot_express_names_the_version_that_is_needed(String edits, String what) {
    assertEquals("a CDI device of this container uses " + what + ", which needs a container runtime with CDI:"
        + " containerd 1.7.2 or later, with enable_cdi = true",
        assertThrows(DeviceFailure.class, () -> CdiEdits.apply(Yaml.object(edits), ContainerConfig.newBuilder()))
            .text());
  }
}
