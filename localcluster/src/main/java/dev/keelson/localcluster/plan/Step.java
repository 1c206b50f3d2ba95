package dev.keelson.localcluster.plan;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One action of a plan. */
public sealed interface Step {
  record Print(String text) implements Step {}

  /**
   * Runs a program and waits for it.
   *
   * @param mayFail whether the cluster works without it
   */
  record Run(List<String> command, String input, boolean mayFail) implements Step {
    static Run of(String... command) {
      return new Run(List.of(command), "", false);
    }

    Run withInput(String text) {
      return new Run(command, text, mayFail);
    }

    Run optional() {
      return new Run(command, input, true);
    }
  }

  /**
   * Replaces a file atomically.
   *
   * @param permissions such as {@code rw-r--r--}
   */
  record Write(Path file, String text, String permissions) implements Step {
    static Write readable(Path file, String text) {
      return new Write(file, text, "rw-r--r--");
    }

    static Write secret(Path file, String text) {
      return new Write(file, text, "rw-------");
    }

    static Write program(Path file, String text) {
      return new Write(file, text, "rwxr-xr-x");
    }
  }

  /** Deletes files, and directories with their content. */
  record Delete(List<Path> paths) implements Step {}

  /**
   * Starts a process in a session of its own, with a pid file and a log.
   *
   * @param group the cgroup that it joins
   * @param directory its working directory
   * @param variables added to its environment
   */
  record Start(String process, List<String> command, Optional<String> group, Path directory,
      Map<String, String> variables) implements Step {
    Start(String process, List<String> command, Optional<String> group) {
      this(process, command, group, Path.of("/"), Map.of());
    }

    Start withDirectory(Path path) {
      return new Start(process, command, group, path, variables);
    }

    Start withVariables(Map<String, String> values) {
      return new Start(process, command, group, directory, values);
    }
  }

  /** Sends SIGTERM to processes, and kills those that do not exit. */
  record Stop(List<String> processes) implements Step {}

  record CreateGroup(String name) implements Step {}

  /** Kills what is still in a cgroup, and removes it. */
  record RemoveGroup(String name) implements Step {}

  /** With cgroup v2, moves the parent of a node's init process out of the node's top cgroup. */
  record VacateCgroup(String node) implements Step {}

  /** Builds the sample images, unless they are current. */
  record BuildImages(Path storage) implements Step {}
}
