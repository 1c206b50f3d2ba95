package dev.keelson.agent.runtime.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.device.plugin.Allocation;
import dev.keelson.agent.device.plugin.DeviceEdits;
import dev.keelson.agent.runtime.cri.proto.ContainerConfig;
import dev.keelson.agent.runtime.cri.proto.Mount;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PluginEditsTest {
  @Test
  void the_settings_of_the_pod_and_the_agent_win_over_those_of_a_plugin() {
    var edits = new PluginEdits(List.of(new Allocation("c", "example.com/gpu", List.of("a"), true, false,
        new DeviceEdits(Map.of("A", "plugin", "B", "plugin"),
            List.of(new DeviceEdits.Mount("/data", "/plugin", false), new DeviceEdits.Mount("/lib", "/driver", true)),
            List.of(), Map.of(Labels.DEVICES, "{}", "cdi.k8s.io/x", "x.com/y=1,x.com/y=2"), List.of("x.com/y=1")))));
    var data = Mount.newBuilder().setContainerPath("/data").setHostPath("/volume").build();

    var config = edits.applyTo(ContainerConfig.newBuilder().addMounts(data).build());

    assertEquals(List.of(data, Mount.newBuilder().setContainerPath("/lib").setHostPath("/driver").setReadonly(true)
        .build()), config.getMountsList());
    assertEquals(Map.of(Labels.DEVICES, "{\"example.com/gpu\":[\"a\"]}", "cdi.k8s.io/x", "x.com/y=1,x.com/y=2"),
        config.getAnnotationsMap());
    assertEquals(Map.of("A", "plugin", "B", "pod"), edits.environment(Map.of("B", "pod")));
    assertEquals(List.of("x.com/y=0", "x.com/y=1", "x.com/y=2"), edits.cdiNames(List.of("x.com/y=0")));
  }
}
