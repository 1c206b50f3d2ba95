package dev.keelson.agent.volume;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.pod.environment.ConfigFailure;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.types.core.v1.NFSVolumeSource;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeSpec;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * {@code nfs}: an export that is mounted for each pod. As in kubelet, {@code fsGroup} does not apply. Whether it is
 * mounted is read from the mount table, because accessing the directory blocks while the server does not respond.
 */
final class Nfs implements VolumeKind {
  /** The plugin's name in directory names. */
  static final String KIND = "nfs";

  private static final int OUTPUT_BYTES_MAX = 4_096;

  private final Mounting mounting;
  private final String program;
  private final Duration timeout;

  /** The running mount programs, by mount point. */
  private final Map<Path, Process> running = new ConcurrentHashMap<>();

  Nfs(Mounting mounting) {
    this(mounting, "mount.nfs", Duration.ofMinutes(1));
  }

  /** @param program takes the arguments of mount.nfs(8) */
  Nfs(Mounting mounting, String program, Duration timeout) {
    this.mounting = mounting;
    this.program = program;
    this.timeout = timeout;
  }

  @Override
  public void prepare(PodDirectory directory, Pod pod, Volume volume)
      throws ConfigFailure, IOException, InterruptedException {
    mount(PersistentVolumeSpec.empty().setNfs(volume.nfs()), volumePath(directory, volume));
  }

  /** Mounts a PersistentVolume under its own name, as kubelet does, and links the pod's volume to it. */
  void prepareClaim(PodDirectory directory, Pod pod, Volume volume, PersistentVolume bound)
      throws ConfigFailure, IOException, InterruptedException {
    var name = bound.name();
    boolean taken = pod.spec().volumes().stream().anyMatch(other -> other.hasNfs() && other.name().equals(name));
    var target = directory.volume(KIND, taken ? name + "_pv" : name);
    mount(spec(bound), target);
    if (!isNfs(directory, volume)) {
      Files.createSymbolicLink(Permissions.makeParents(link(directory, volume)), target);
    }
  }

  /** As in kubelet, the annotation that preceded {@code mountOptions} replaces that field. */
  private static PersistentVolumeSpec spec(PersistentVolume bound) {
    return bound.metadata().annotations().find("volume.beta.kubernetes.io/mount-options")
        .map(options -> bound.spec().copy().setMountOptions(List.of(options))).orElse(bound.spec());
  }

  /** Whether a pod's volume is an inline export, or a claim that was prepared as one. */
  boolean isNfs(PodDirectory directory, Volume volume) {
    return volume.hasNfs() || (ClaimVolume.isClaim(volume) && Files.isSymbolicLink(link(directory, volume)));
  }

  /** After a reboot, only the link and an empty directory are left. */
  boolean isMounted(PodDirectory directory, Volume volume) throws IOException {
    return isNfs(directory, volume) && mounting.isMounted(volumePath(directory, volume));
  }

  private static Path link(PodDirectory directory, Volume volume) {
    return directory.nfsLinks().resolve(volume.name());
  }

  /** Whether a mount program is running for the pod. Needs no pod lock. */
  boolean isMounting(PodDirectory directory) {
    return running.keySet().stream().anyMatch(target -> target.startsWith(directory.directory()));
  }

  /** Stops waiting for the server, so that the pod can be deleted. Needs no pod lock. */
  void cancelMounts(PodDirectory directory) {
    running.forEach((target, process) -> {
      if (target.startsWith(directory.directory())) {
        process.toHandle().destroyForcibly();
      }
    });
  }

  /** Does nothing if it is mounted. */
  void mount(PersistentVolumeSpec spec, Path target) throws ConfigFailure, IOException, InterruptedException {
    if (mounting.isMounted(target)) {
      return;
    }
    var export = export(spec.nfs());
    if (!Files.isDirectory(target)) {
      Permissions.makeDirectory(target, Permissions.PRIVATE_DIRECTORY);
    }
    var output = run(export, target, options(spec));
    if (!mounting.isMounted(target)) {
      throw new IOException("cannot mount " + export + ": " + (output.contains("No such device")
          ? "the node's kernel has no NFS client; install its modules, so that \"modprobe nfs\" succeeds" : output));
    }
  }

  private static String export(NFSVolumeSource source) throws ConfigFailure {
    var server = source.server();
    if (server.startsWith("-")) { // the program would take it for an option
      throw new ConfigFailure("the NFS server \"" + server + "\" is not a host name or an IP address");
    }
    boolean needsBrackets = server.contains(":") && !server.startsWith("[");
    return (needsBrackets ? "[" + server + "]" : server) + ":" + source.path();
  }

  /** Returns the mount options, with retries turned off: the agent retries itself, with an event each time. */
  private static String options(PersistentVolumeSpec spec) {
    var options = new ArrayList<>(spec.mountOptions().stream()
        .flatMap(option -> Stream.of(option.split(",", -1))).filter(option -> !option.isEmpty())
        .map(option -> option.equals("bg") ? "fg" : option).toList());
    if (options.stream().noneMatch(option -> option.startsWith("retry="))) {
      options.add("retry=0");
    }
    if (spec.nfs().readOnly()) {
      options.add("ro"); // the last one wins
    }
    return String.join(",", options);
  }

  /** Returns what the program printed. */
  private String run(String export, Path target, String options) throws IOException, InterruptedException {
    Process process;
    try {
      // -n: an entry in /run/mount/utab would outlive the mount.
      process = Tools.HOST.start(program, export, target.toString(), "-n", "-o", options);
    } catch (ToolFailure missing) {
      throw new IOException("cannot run mount.nfs; install the package nfs-common or nfs-utils on the node", missing);
    }
    running.put(target, process);
    try {
      if (!process.waitFor(timeout)) {
        return "the server did not respond within " + timeout.toSeconds() + " s";
      }
      var printed = process.getInputStream(); // not to its end, because a child such as rpc.statd may keep it open
      var output = new String(printed.readNBytes(Math.min(printed.available(), OUTPUT_BYTES_MAX)),
          StandardCharsets.UTF_8).strip();
      return output.isEmpty() ? "mount.nfs exited with code " + process.exitValue() + " and mounted nothing" : output;
    } finally {
      running.remove(target);
      process.destroyForcibly();
    }
  }

  @Override
  public Path volumePath(PodDirectory directory, Volume volume) throws IOException {
    return volume.hasNfs() ? directory.volume(KIND, volume.name()) : Files.readSymbolicLink(link(directory, volume));
  }

  @Override
  public boolean isReadOnly(Volume volume) {
    return volume.nfs().readOnly();
  }
}
