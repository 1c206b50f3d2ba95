package dev.keelson.agent.volume;

import dev.keelson.agent.linux.Linux;
import dev.keelson.agent.linux.LinuxFailure;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.pod.environment.EnvFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the env files of one pod. Containers write them, so a path may be a link to anywhere, or a named pipe. */
record EnvFiles(Linux linux, PodDirectory directory) implements EnvFile.Reader {
  @Override
  public Optional<byte[]> read(String volume, String path) throws ConfigFailure {
    var file = "env file \"" + path + "\" of volume \"" + volume + "\"";
    try (var opened = linux.openBelow(directory.volume(EmptyDir.KIND, volume), Path.of(path))) {
      if (!Files.isRegularFile(opened.path())) {
        throw new ConfigFailure(file + " is not a regular file");
      }
      try (var content = Files.newInputStream(opened.path())) {
        return Optional.of(content.readNBytes(EnvFile.BYTES_MAX + 1));
      }
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (IOException failed) {
      throw new ConfigFailure(failed instanceof LinuxFailure linuxFailure
          && linuxFailure.errno() == LinuxFailure.EXDEV
          ? file + " leads out of the volume: symbolic links must be relative and stay inside it"
          : "cannot read " + file + ": " + failed.getMessage());
    }
  }
}
