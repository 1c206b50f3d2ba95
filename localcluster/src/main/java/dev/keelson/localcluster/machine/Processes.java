package dev.keelson.localcluster.machine;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.localcluster.plan.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Finds the processes of a local cluster. */
public final class Processes {
  private Processes() {}

  /** Returns the PID from a pid file, if that process runs and has the expected command line. */
  public static OptionalLong find(Layout layout, String process) {
    var pid = firstNumber(layout.pidFile(process));
    return pid.isPresent() && commandLine(pid.getAsLong()).contains(layout.signature(process))
        ? pid : OptionalLong.empty();
  }

  /** Returns the host PID of a node's init process, which is the child of the process in the pid file. */
  public static OptionalLong initPid(Layout layout, String node) {
    var pid = find(layout, node);
    return pid.isEmpty() ? pid : firstNumber(Path.of("/proc/%1$s/task/%1$s/children".formatted(pid.getAsLong())));
  }

  static boolean hasExited(ProcessHandle process) {
    return !process.isAlive() || commandLine(process.pid()).isEmpty();
  }

  /** Each word is followed by a space. Empty if the process has exited, even if it is a zombie. */
  private static String commandLine(long pid) {
    return readOrEmpty(Path.of("/proc/" + pid + "/cmdline")).replace('\0', ' ');
  }

  private static OptionalLong firstNumber(Path file) {
    var word = readOrEmpty(file).strip().replaceFirst("(?s)\\s.*", "");
    return word.matches("\\d{1,9}") ? OptionalLong.of(Long.parseLong(word)) : OptionalLong.empty();
  }

  /** Empty if the file cannot be read: files in /proc and /sys vanish with their process or group. */
  static String readOrEmpty(Path file) {
    try {
      return new String(Files.readAllBytes(file), UTF_8);
    } catch (IOException _) {
      return "";
    }
  }
}
