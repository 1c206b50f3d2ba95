package dev.keelson.bench.campaign;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Throwaway machines on a private network, from {@code acceptance/scripts/machines/namespaces.sh}. */
record Machines(Path directory) {
  static final List<Integer> ALL = List.of(1, 2, 3);
  static final String SCRIPT = "acceptance/scripts/machines/namespaces.sh";
  static final Duration TIMEOUT = Duration.ofMinutes(15);

  /** The result of a command. The exit code is -1 if it timed out and was killed. */
  record CommandResult(String command, int exit, String out, String err) {
    boolean succeeded() {
      return exit == 0;
    }

    /** Returns the standard output, or throws if the command failed. */
    String check() throws IOException {
      if (!succeeded()) {
        throw new IOException(
            "%s: %s: %s".formatted(command, exit < 0 ? "timed out" : "exit code " + exit, (out + err).strip()));
      }
      return out;
    }
  }

  /** Returns the directory that every machine mounts at /mnt. */
  Path share() {
    return directory.resolve("share");
  }

  Path disk(int machine) {
    return directory.resolve("m" + machine).resolve("disk.img");
  }

  /** The directory in /proc of the machine's process 1. It is stale while the machine is off. */
  Path initProcess(int machine) throws IOException {
    return Path.of("/proc", Files.readString(directory.resolve("m" + machine).resolve("pid")).strip());
  }

  void control(Object... words) throws IOException, InterruptedException {
    run(TIMEOUT, script(words)).check();
  }

  String runOn(int machine, String commands) throws IOException, InterruptedException {
    return tryRunOn(machine, TIMEOUT, commands).check();
  }

  CommandResult tryRunOn(int machine, Duration limit, String commands) throws IOException, InterruptedException {
    return run(limit, script("run", machine, "bash", "-eu", "-o", "pipefail", "-c", commands));
  }

  /** Runs a program of this host on the machines' network. */
  CommandResult runOutside(Duration limit, String... command) throws IOException, InterruptedException {
    return run(limit, outsideCommand(command));
  }

  List<String> outsideCommand(String... command) {
    var words = script("run", "hub");
    words.addAll(List.of(command));
    return words;
  }

  /** Runs kubectl against the API's virtual address. */
  CommandResult kubectl(Duration limit, String... arguments) throws IOException, InterruptedException {
    var words = outsideCommand("env", "no_proxy=*", "NO_PROXY=*", "kubectl", "--server=https://10.0.0.100:6443",
        "--kubeconfig=" + share().resolve("admin.conf"), "--cache-dir=" + directory.resolve("kubectl-cache"));
    words.addAll(List.of(arguments));
    return run(limit, words);
  }

  private List<String> script(Object... arguments) {
    var words = new ArrayList<>(List.of(SCRIPT, directory.toString()));
    List.of(arguments).forEach(argument -> words.add(argument.toString()));
    return words;
  }

  /** Runs a command with its output in files, because a frozen machine would keep a pipe open. */
  static CommandResult run(Duration limit, List<String> command) throws IOException, InterruptedException {
    var out = Files.createTempFile("keelson-campaign-", ".out");
    var err = Files.createTempFile("keelson-campaign-", ".err");
    var process = new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      process.getOutputStream().close();
      int exit = process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS) ? process.exitValue() : -1;
      return new CommandResult(String.join(" ", command), exit, new String(Files.readAllBytes(out), UTF_8),
          new String(Files.readAllBytes(err), UTF_8));
    } finally {
      if (process.isAlive()) {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
      }
      Files.delete(out);
      Files.delete(err);
    }
  }
}
