package dev.keelson.agent.volume.backup;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.linux.Privilege;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.pod.probe.ContainerExec;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.base.file.SearchPath;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.function.Executable;

/** A node with one volume and one pod, on a file system of its own, which hooks may freeze. */
final class BackupFixture implements PodControl, Closeable {
  static final String VOLUME = "pvc-1";

  final Path root;
  final Path data;
  final Path base;
  final VolumeHomes homes;
  final Pod pod = pod();
  final List<String> events = new CopyOnWriteArrayList<>();
  /** Plain files, which always appear frozen and list this process, unless a test replaces it. */
  Path cgroup;
  ContainerExec commands = this::runHere;

  BackupFixture(Path directory, String type) throws Exception {
    assumeTrue(Privilege.mounts() && Files.exists(Path.of("/dev/loop-control")), "needs root and loop devices");
    for (var program : List.of("restic", "bwrap", "fsfreeze", "mkfs." + type)) {
      assumeTrue(SearchPath.find(program, System.getenv().getOrDefault("PATH", "")).isPresent(), "needs " + program);
    }
    var image = directory.resolve("image").toString();
    root = Files.createDirectory(directory.resolve("node"));
    Tools.HOST.run("truncate", "--size=1G", image);
    Tools.HOST.run("mkfs." + type, "-q", image);
    Tools.HOST.run("mount", "-o", "loop", image, root.toString());
    homes = new VolumeHomes(root.resolve("volumes"));
    data = Files.createDirectories(homes.home(VOLUME));
    base = Files.createDirectory(root.resolve("repositories"));
    var links = Files.createDirectories(root.resolve("pods/uid/volumes/kubernetes.io~local-volume"));
    Files.createSymbolicLink(links.resolve("data"), data);
    cgroup = Files.createDirectory(directory.resolve("cgroup"));
    Files.writeString(cgroup.resolve("cgroup.freeze"), "0");
    Files.writeString(cgroup.resolve("cgroup.events"), "frozen 1");
    Files.writeString(cgroup.resolve("cgroup.procs"), Long.toString(ProcessHandle.current().pid()));
  }

  static Pod pod() throws IOException {
    return Pod.of(new ObjectMapper().readTree("""
        {"metadata": {"namespace": "ns", "name": "db", "uid": "uid"},
         "spec": {"containers": [{"name": "main"}, {"name": "side"}],
                  "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]}}"""));
  }

  static void annotate(Pod pod, String phase, String key, String value) {
    pod.editMetadata().editAnnotations().put(phase + "hook.backup.velero.io/" + key, value);
  }

  /** A shell script that runs in the volume. */
  void hook(String phase, String script) {
    annotate(pod, phase + ".", "command", "[\"sh\", \"-c\", \"" + script + "\"]");
  }

  static void fails(String phrase, Executable action) {
    var message = String.valueOf(assertThrows(IOException.class, action).getMessage());
    assertTrue(message.contains(phrase) && !message.contains("\n"), message);
  }

  /** Until no ctime is recent. */
  static void awaitIdle(Path directory) throws Exception {
    while (Changes.begin(directory, List.of()).list(directory, OutputStream.nullOutputStream()) > 0) {
      Thread.sleep(100);
    }
  }

  private ContainerExec.Result runHere(String id, List<String> command, Duration timeout)
      throws IOException, InterruptedException {
    events.add(command.getLast());
    var process = new ProcessBuilder(command).directory(data.toFile()).start();
    assertTrue(process.waitFor(timeout), "the hook in " + id + " is stuck");
    return new ContainerExec.Result(process.exitValue(), "");
  }

  @Override
  public List<Pod> active() {
    return List.of(pod);
  }

  @Override
  public Path cgroup(Pod any) {
    return cgroup;
  }

  @Override
  public Map<String, String> containers(Pod any) {
    return Map.of("main", "main-id");
  }

  @Override
  public ContainerExec commands() {
    return commands;
  }

  @Override
  public Closeable suspendProbes(Pod any) {
    events.add("suspend");
    return () -> events.add("resume");
  }

  @Override
  public void close() throws IOException {
    Tools.HOST.start("sh", "-c", "fsfreeze --unfreeze \"$0\"; umount --lazy \"$0\"", root.toString()).onExit().join();
  }
}
