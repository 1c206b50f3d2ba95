package dev.keelson.agent.program;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.fencing.FencedPods;
import dev.keelson.agent.fencing.GuardProcess;
import dev.keelson.agent.fencing.WatchdogDevice;
import dev.keelson.agent.linux.BootClock;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import java.io.IOException;
import java.nio.file.Path;

/** Sets up pod fencing with this machine's guard process and watchdog. */
final class NodeFencing {
  static final Path DIRECTORY = NodeBaseline.RUN.resolve("fencing");

  private NodeFencing() {}

  static FencedPods open(String node, LifecycleFlags flags, PodCgroups cgroups, ApiClient client, EventRecorder events)
      throws IOException {
    var program = Path.of(System.getProperty("keelson.home", ""), "lib/native/keelson-guard").toAbsolutePath();
    var guard = new GuardProcess(program, DIRECTORY, WatchdogDevice.choose(flags.watchdog(), Path.of("/")));
    var pods = new FencedPods(DIRECTORY, guard, client, events, node, BootClock::nanos, Workers.SYSTEM);
    pods.resume(!cgroups.podUids().isEmpty());
    return pods;
  }
}
