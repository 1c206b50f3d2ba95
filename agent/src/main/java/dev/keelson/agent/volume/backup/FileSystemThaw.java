package dev.keelson.agent.volume.backup;

import dev.keelson.agent.linux.tool.Tools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Undoes an {@code fsfreeze} that a hook's script runs. A local volume usually shares its file system with the store,
 * the agent and the container runtime, so the hook that would unfreeze it could never start. For the same reason a
 * separate process does this, and continues if the agent dies.
 */
final class FileSystemThaw implements AutoCloseable {
  private static final int THAWED = 3;

  /** SIGTERM asks for one last round. */
  private static final String SCRIPT = """
      set -u
      rounds=$(($1 * 10)) code=0 stop= PATH=$PATH:/usr/sbin:/sbin
      shift
      command -v fsfreeze >/dev/null || exit 1
      trap 'stop=yes' TERM
      echo
      exec >/dev/null 2>&1
      while [ $((rounds -= 1)) -ge 0 ]; do
        last=$stop
        for directory; do fsfreeze --unfreeze "$directory" && code=3; done
        [ -z "$last" ] || break
        sleep 0.1
      done
      exit "$code"
      """;

  private final Process shell;

  private FileSystemThaw(Process shell) {
    this.shell = shell;
  }

  /** Keeps the file systems of these absolute paths thawed, until it is closed or the time has passed. */
  static FileSystemThaw start(List<Path> directories, Duration time) throws IOException {
    var command = new ArrayList<>(List.of("setsid", "sh", "-c", SCRIPT, "keelson-thaw", "" + time.toSeconds()));
    directories.forEach(directory -> command.add(directory.toString()));
    var shell = Tools.HOST.start(command.toArray(String[]::new));
    if (shell.getInputStream().read() != '\n') {
      shell.destroyForcibly();
      throw new IOException("backup hooks need the program fsfreeze on the node; install util-linux");
    }
    return new FileSystemThaw(shell);
  }

  /** Stops, and returns whether a file system had to be thawed. */
  boolean finish() {
    close();
    return shell.exitValue() == THAWED;
  }

  @Override
  public void close() {
    shell.destroy();
    shell.onExit().join();
  }
}
