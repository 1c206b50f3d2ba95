package dev.keelson.agent.csi.mount;

import dev.keelson.agent.csi.CsiDrivers;
import java.time.InstantSource;

/** The dependencies that the operations on all volumes share. */
record MountContext(CsiDrivers drivers, ApiLookup cluster, MountRecords records, VolumeHost host, InstantSource clock) {
  Layout layout() {
    return records.layout();
  }
}
