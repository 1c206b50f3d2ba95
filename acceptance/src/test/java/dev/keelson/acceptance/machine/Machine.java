package dev.keelson.acceptance.machine;

import dev.keelson.acceptance.cluster.Place;
import java.util.stream.Stream;

/** A network address, a disk and a clock. */
public final class Machine {
  private final LinuxNamespaces space;
  private final String address;
  private final Disk disk;
  private final Clock clock;

  Machine(LinuxNamespaces space, String address, Disk disk, Clock clock) {
    this.space = space;
    this.address = address;
    this.disk = disk;
    this.clock = clock;
  }

  LinuxNamespaces space() {
    return space;
  }

  String address() {
    return address;
  }

  public Disk disk() {
    return disk;
  }

  public Clock clock() {
    return clock;
  }

  /** For a member that is to run here. */
  public Place place() {
    return new Place(address, disk.directory(),
        Stream.concat(space.commandPrefix().stream(), clock.commandPrefix().stream()).toList());
  }
}
