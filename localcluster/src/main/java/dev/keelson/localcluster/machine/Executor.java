package dev.keelson.localcluster.machine;

import dev.keelson.base.Causes;
import dev.keelson.base.UserError;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.worker.Wait;
import dev.keelson.images.sample.SampleImages;
import dev.keelson.localcluster.plan.Layout;
import dev.keelson.localcluster.plan.ObservedState;
import dev.keelson.localcluster.plan.Step;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Executes the steps of a plan, in order. Only the command's thread uses it. */
public final class Executor {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
  /** More than an agent takes at most to stop its pods and exit. */
  private static final Duration NODE_STOP_TIMEOUT = Duration.ofSeconds(80);
  private static final Duration START_TIMEOUT = Duration.ofMinutes(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /**
   * The process joins its groups and writes its pid file itself, so that it is found even if this command is killed
   * right after the fork.
   */
  private static final String START_SCRIPT = """
      pid_file=$1
      shift
      while [ "$1" != -- ]; do echo $$ >"$1/cgroup.procs"; shift; done
      echo $$ >"$pid_file"
      exec setsid "$@"
      """;

  private final Layout layout;
  private final PrintWriter progress;
  private final Map<String, Process> started = new HashMap<>();

  /** Uses only the directory of the layout, not its settings. */
  public Executor(Layout layout, PrintWriter progress) {
    this.layout = layout;
    this.progress = progress;
  }

  public void execute(List<? extends Step> steps) {
    for (var step : steps) {
      try {
        execute(step);
      } catch (IOException failed) {
        throw new UserError(Causes.of(failed), failed);
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
        throw new UserError("interrupted while waiting for a process: run this command again", stopped);
      }
    }
  }

  private void execute(Step step) throws IOException, InterruptedException {
    switch (step) {
      case Step.Print(var text) -> print(text);
      case Step.Run run -> run(run);
      case Step.Write write -> write(write);
      case Step.Delete(var paths) -> run(new Step.Run(
          Stream.concat(Stream.of("rm", "-rf", "--"), paths.stream().map(Path::toString)).toList(), "", false));
      case Step.Start start -> start(start);
      case Step.Stop(var processes) -> stop(processes);
      case Step.CreateGroup(var name) -> ControlGroups.create(name);
      case Step.RemoveGroup(var name) -> ControlGroups.remove(name);
      case Step.VacateCgroup(var node) -> clearGroup(node);
      case Step.BuildImages(var storage) -> buildImages(storage);
    }
  }

  public void print(String text) {
    progress.println(text);
    progress.flush();
  }

  /** For a process that was just started, the pid file and the command line are not reliable yet. */
  public boolean isRunning(String process) {
    var child = started.get(process);
    return child == null ? Processes.find(layout, process).isPresent() : child.isAlive();
  }

  public boolean hasStarted(String process) {
    return started.containsKey(process);
  }

  private void run(Step.Run run) {
    var result = Programs.run(run.command(), run.input());
    if (!result.succeeded() && !run.mayFail()) {
      var program = run.command().get(run.command().getFirst().equals("nsenter") ? 2 : 0);
      throw new UserError(program + " failed (" + result.errorText() + "): correct that, and run this command again");
    }
  }

  /** The temporary file is hidden, because a node starts every file in services/ whose name has no leading dot. */
  private void write(Step.Write write) throws IOException {
    var file = write.file();
    createDirectories(file.resolveSibling(""));
    AtomicFile.at(file).withTempName(".draft").withMode(write.permissions()).write(write.text());
  }

  /** Creates them with mode 755 whatever the umask, so other accounts can read the settings. */
  static void createDirectories(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createDirectories(directory.resolveSibling(""));
      Files.createDirectories(directory);
      Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
  }

  private void start(Step.Start start) throws IOException {
    var command =
        new ArrayList<>(List.of("sh", "-ec", START_SCRIPT, "start", layout.pidFile(start.process()).toString()));
    start.group().map(ControlGroups::directories).orElse(List.of()).forEach(cgroup -> command.add(cgroup.toString()));
    command.add("--");
    command.addAll(start.command());
    var builder = Programs.builder(command).directory(start.directory().toFile());
    builder.environment().putAll(start.variables());
    started.put(start.process(), builder.redirectInput(new File("/dev/null"))
        .redirectErrorStream(true).redirectOutput(Redirect.appendTo(layout.log(start.process()).toFile())).start());
  }

  /** Sends SIGTERM, and SIGKILL after a timeout. For a node, the target is its init process, which stops the rest. */
  private void stop(List<String> processes) throws InterruptedException {
    var handles = processes.stream()
        .map(name -> ObservedState.NODES.contains(name) ? Processes.initPid(layout, name)
            : Processes.find(layout, name))
        .flatMap(pid -> pid.stream().boxed()).flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
    for (var handle : handles) {
      if (!handle.destroy() && handle.isAlive()) {
        throw new UserError("process " + handle.pid() + " belongs to another account: run this command with sudo");
      }
    }
    var limit = ObservedState.NODES.containsAll(processes) ? NODE_STOP_TIMEOUT : STOP_TIMEOUT;
    if (!Wait.atMost(limit).every(POLL_INTERVAL).until(() -> handles.stream().allMatch(Processes::hasExited))) {
      handles.stream().filter(handle -> !Processes.hasExited(handle)).forEach(handle -> {
        print("process " + handle.pid() + " did not exit within " + limit.toSeconds() + " s: killing it");
        handle.destroyForcibly();
      });
      var _ = Wait.atMost(STOP_TIMEOUT).every(POLL_INTERVAL)
          .until(() -> handles.stream().allMatch(Processes::hasExited));
    }
  }

  /** Waits until the node has created its cgroup namespace, whose root is the current group, then moves the process. */
  private void clearGroup(String node) throws IOException, InterruptedException {
    if (!ControlGroups.isUnified()) {
      return;
    }
    var _ = Wait.atMost(START_TIMEOUT).every(POLL_INTERVAL)
        .until(() -> !isRunning(node) || Processes.initPid(layout, node).isPresent());
    var pid = Processes.find(layout, node);
    if (pid.isPresent()) {
      ControlGroups.moveToChildGroup(layout.name(node), pid.getAsLong());
    }
  }

  private void buildImages(Path storage) throws IOException {
    if (!SampleImages.isBuilt(storage)) {
      print("building sample images from this machine's programs ...");
      SampleImages.buildAll(storage);
    }
  }
}
