package dev.keelson.setup.reset;

import dev.keelson.agent.linux.MachineProcesses;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.program.NodeReset;
import dev.keelson.base.Product;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.upgrade.LocalUpgrades;
import dev.keelson.setup.install.CloneCheck;
import dev.keelson.setup.machine.MachineLayout;
import dev.keelson.setup.machine.Systemd;
import dev.keelson.setup.machine.Unit;
import dev.keelson.setup.status.Installation;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Runs the steps of a reset. Each is idempotent, and nothing is deleted while a later step needs it. */
final class Reset {
  /** A server hands its leadership over, and an agent stops its containerd. */
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

  private final MachineLayout layout;
  private final Systemd systemd;
  private final Installation installation;
  private final List<Path> agentDirectories;
  private final NodeReset node;
  private final Consumer<String> progress;

  Reset(MachineLayout layout, Systemd systemd, Installation installation, Consumer<String> progress)
      throws IOException {
    this.layout = layout;
    this.systemd = systemd;
    this.installation = installation;
    this.progress = progress;
    this.agentDirectories =
        Stream.concat(NodeReset.lastDataDirectory().stream(), Stream.of(installation.agentData())).distinct().toList();
    this.node = new NodeReset(agentDirectories, progress);
  }

  /** The directories that exist and will be deleted. */
  List<Path> directories() {
    return Stream.concat(Stream.of(layout.configDirectory(), installation.serverData()), agentDirectories.stream())
        .filter(Files::exists).toList();
  }

  boolean isNeeded() throws IOException, InterruptedException {
    boolean needed = !directories().isEmpty() || node.isNode() || NodeReset.lastDataDirectory().isPresent();
    for (var unit : systemd.isRunning() ? List.of(Unit.SERVER, Unit.AGENT) : List.<Unit>of()) {
      var state = systemd.state(unit);
      needed |= state.enabled() || !state.active().equals("inactive");
    }
    return needed;
  }

  void run() throws IOException, InterruptedException {
    if (Files.exists(layout.root().resolve(LocalUpgrades.UNIT))) {
      throw new UserError("this machine is being upgraded; run the command again when \"journalctl -u keelson-upgrade\""
          + " shows the result, and if that unit was stopped, start it first");
    }
    var memberLock = installation.serverData().resolve("member/lock");
    if (MachineProcesses.find(words -> words.contains("dev.keelson.api.etcd.Main")).stream()
        .anyMatch(process -> MachineProcesses.hasOpen(process, memberLock))) {
      throw new UserError(installation.serverData() + " is in use by etcd, not by \"keelson server\"; stop it and"
          + " move its data elsewhere first");
    }
    stop(Unit.AGENT, "agent", agentDirectories.stream().map(data -> data.resolve("lock")).toList());
    if (node.isNode()) {
      progress.accept("Removing pods and containers");
      node.removePods();
    }
    // After the pods have stopped, so that their replacements never run at the same time.
    var original = CloneCheck.original(layout, installation.agentData());
    if (original.isPresent()) {
      progress.accept("This disk is a clone; " + original.get() + " runs on another machine, and stays in the cluster");
    } else {
      new Departure(installation, progress).run();
    }
    stop(Unit.SERVER, "server", List.of(memberLock));
    if (node.isNode()) {
      progress.accept("Removing network devices, routes and rules");
      node.removeNetwork();
      node.removeFiles();
    }
    removeUnitCgroups();
    progress.accept("Deleting data and configuration");
    var data = new DataDirectories(layout, new OwnedFiles(new NativeLinux()), progress);
    for (var directory : agentDirectories) {
      data.deleteAgent(directory);
    }
    node.removeRecords();
    data.deleteServer(installation);
    data.files().delete(layout.root().resolve(LocalUpgrades.DIRECTORY));
    data.deleteConfiguration();
  }

  /** With cgroup v1, systemd may miss that the group of a stopped unit has become empty. */
  private void removeUnitCgroups() throws IOException {
    for (var hierarchy : OwnedFiles.entries(layout.root().resolve("sys/fs/cgroup"))) {
      for (var unit : List.of(Unit.SERVER, Unit.AGENT)) {
        try {
          Files.deleteIfExists(hierarchy.resolve("system.slice").resolve(unit.fileName()));
        } catch (FileSystemException _) {
          // It is not a hierarchy, or systemd still uses the group.
        }
      }
    }
  }

  /** Also stops a program that was started by hand, with this machine's configuration or data. */
  private void stop(Unit unit, String program, List<Path> locks) throws IOException, InterruptedException {
    if (systemd.isRunning()) {
      var state = systemd.state(unit);
      if (state.enabled()) {
        systemd.disable(unit);
      }
      if (!state.active().equals("inactive")) {
        progress.accept("Stopping " + unit);
        systemd.stop(unit);
      }
    }
    var config = layout.config().toString();
    var processes = new ArrayList<>(MachineProcesses.find(words ->
        Collections.indexOfSubList(words, List.of(Product.MAIN_CLASS, program)) >= 0
            && (words.contains("--config=" + config) || words.contains(config))));
    locks.forEach(lock -> processes.addAll(Installation.lockHolders(lock)));
    if (!processes.isEmpty()) {
      progress.accept("Stopping keelson " + program);
      MachineProcesses.terminate(processes, STOP_TIMEOUT);
    }
  }
}
