package dev.keelson.localcluster.machine;

import dev.keelson.base.TextFile;
import dev.keelson.base.UserError;
import dev.keelson.localcluster.plan.Setting;
import dev.keelson.localcluster.plan.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the settings that {@code up} has saved in a directory. */
public final class SavedSettings {
  private SavedSettings() {}

  public static boolean exist(Path directory) {
    return Files.isRegularFile(directory.resolve("up.conf")) || Files.isRegularFile(directory.resolve("port-base"));
  }

  /** Returns the settings; empty if the directory has no cluster. */
  public static Optional<Settings> read(Path directory) {
    var file = directory.resolve("up.conf");
    try {
      if (!exist(directory)) {
        return Optional.empty();
      }
      return Optional.of(Settings.parse(Files.exists(file) ? TextFile.read(file) : readLegacyFiles(directory)));
    } catch (IOException invalid) {
      throw new UserError(invalid.getMessage() + "; correct or delete that file", invalid);
    }
  }

  /** The shell scripts of earlier versions saved two settings, each in a file; the network only with nodes. */
  private static TextFile readLegacyFiles(Path directory) throws IOException {
    var text = new StringBuilder(Setting.CONTAINERS.key() + "=" + Files.exists(directory.resolve("network")) + "\n");
    for (var setting : new Setting[] {Setting.PORT_BASE, Setting.NETWORK}) {
      text.append(setting.key()).append('=').append(TextFile.textIfExists(directory.resolve(setting.key())).strip())
          .append('\n');
    }
    return new TextFile(directory + "/{port-base,network}", text.toString());
  }
}
