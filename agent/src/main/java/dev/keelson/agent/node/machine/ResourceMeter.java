package dev.keelson.agent.node.machine;

import dev.keelson.agent.linux.Linux;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;

/** Measures the machine's available resources. Each measurement reads a few small kernel files. */
public final class ResourceMeter {
  private final SystemFiles files;
  private final Linux linux;
  private final Path data;
  private final Path images;

  /**
   * @param data a path on the file system with volumes and logs
   * @param images a path on the file system with images
   */
  public ResourceMeter(MachinePaths machinePaths, Linux linux, Path data, Path images) {
    this.files = new SystemFiles(machinePaths);
    this.linux = linux;
    this.data = data;
    this.images = images;
  }

  /** Both amounts are 0 without swap. */
  public Capacity swap() throws IOException {
    return files.swap();
  }

  public Map<Resource, Capacity> read() throws IOException {
    var capacities = new EnumMap<Resource, Capacity>(Resource.class);
    capacities.put(Resource.MEMORY, files.memory());
    var disk = linux.space(data);
    capacities.put(Resource.DISK, new Capacity(disk.bytesFree(), disk.bytes()));
    capacities.put(Resource.FILES, new Capacity(disk.filesFree(), disk.files()));
    var imageDisk = linux.space(images);
    capacities.put(Resource.IMAGE_DISK, new Capacity(imageDisk.bytesFree(), imageDisk.bytes()));
    capacities.put(Resource.IMAGE_FILES, new Capacity(imageDisk.filesFree(), imageDisk.files()));
    capacities.put(Resource.PROCESSES, files.processes());
    return capacities;
  }
}
