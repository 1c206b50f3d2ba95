package dev.keelson.agent.node.machine;

import dev.keelson.agent.node.MachineIds;
import dev.keelson.agent.node.NodeInfo.Machine;
import dev.keelson.base.Product;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The properties of a machine that do not change while it runs. Immutable. */
public final class LinuxMachine {
  private static final long KIBI = 1024;

  private final SystemFiles files;
  private final Map<String, Long> amounts;

  private LinuxMachine(SystemFiles files, Map<String, Long> amounts) {
    this.files = files;
    this.amounts = amounts;
  }

  /** Reads the machine's capacity. {@code data} is a directory on the disk that pods write to. */
  public static LinuxMachine open(MachinePaths machinePaths, Path data) throws IOException {
    var files = new SystemFiles(machinePaths);
    var amounts = new TreeMap<String, Long>();
    amounts.put("cpu", files.processors());
    amounts.put("memory", files.memory().capacity());
    amounts.put("ephemeral-storage", Files.getFileStore(data).getTotalSpace());
    amounts.putAll(files.hugePages());
    return new LinuxMachine(files, amounts);
  }

  public Map<String, String> capacity(int podsMax) {
    var capacity = new TreeMap<String, String>();
    amounts.forEach((resource, amount) -> capacity.put(resource, text(resource, amount)));
    capacity.put("pods", Integer.toString(podsMax));
    return capacity;
  }

  /** Returns the part of the capacity that pods may use, as kubelet computes it. */
  public Map<String, String> allocatable(int podsMax, Reserve reserve) {
    return Allocatable.of(capacity(podsMax), reserve);
  }

  /** Returns how many processes and threads all pods together may have; empty unless {@code pid} is reserved. */
  public OptionalLong allocatableProcesses(Reserve reserve) throws IOException {
    var reserved = reserve.quantities().get("pid");
    return reserved == null ? OptionalLong.empty()
        : OptionalLong.of(Math.max(1, processesMax() - Math.max(0, reserved.value())));
  }

  /** Returns how many processes and threads the kernel allows. */
  public long processesMax() throws IOException {
    return files.processes().capacity();
  }

  public long processors() {
    return amounts.getOrDefault("cpu", 0L);
  }

  public long memoryBytes() {
    return amounts.getOrDefault("memory", 0L);
  }

  /** Returns the size of the file system that pods write to. */
  public long diskBytes() {
    return amounts.getOrDefault("ephemeral-storage", 0L);
  }

  public MachineIds ids() throws IOException {
    return files.ids();
  }

  /**
   * Describes the machine's software for the node's status.
   *
   * @param runtime name and version as {@code containerd://1.6.20}
   * @param kubeletVersion the version of Kubernetes that this agent implements
   */
  public Machine machine(String runtime, String kubeletVersion) throws IOException {
    return new Machine(Product.architecture(), files.kernelVersion(), files.osImage(), runtime, kubeletVersion,
        files.swap().capacity());
  }

  /** Memory and storage are written in Ki, as kubelet does; the rest are plain numbers. */
  private static String text(String resource, long amount) {
    return switch (resource) {
      case "memory", "ephemeral-storage" -> amount / KIBI + "Ki";
      default -> Long.toString(amount);
    };
  }
}
