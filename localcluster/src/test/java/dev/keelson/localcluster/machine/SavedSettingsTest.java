package dev.keelson.localcluster.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.localcluster.plan.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SavedSettingsTest {
  @TempDir
  Path directory;

  @Test
  void the_files_of_earlier_versions_are_read() throws IOException {
    assertEquals(Optional.empty(), SavedSettings.read(directory));
    Files.writeString(directory.resolve("port-base"), "\n");
    assertEquals(Optional.of(new Settings(Map.of(Setting.CONTAINERS, "false"))), SavedSettings.read(directory));
    Files.writeString(directory.resolve("port-base"), "12000\n");
    Files.writeString(directory.resolve("network"), "172.29\n");
    assertEquals(Optional.of(new Settings(Map.of(Setting.PORT_BASE, "12000", Setting.NETWORK, "172.29"))),
        SavedSettings.read(directory));
  }

  @Test
  void a_pid_that_another_process_has_now_is_not_the_node() throws IOException {
    var layout = new Layout(directory, Settings.DEFAULT);
    Files.writeString(layout.pidFile("node1"), ProcessHandle.current().pid() + "\n");
    assertEquals(OptionalLong.empty(), Processes.find(layout, "node1"));
  }
}
