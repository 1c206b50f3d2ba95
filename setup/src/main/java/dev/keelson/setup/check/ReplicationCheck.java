package dev.keelson.setup.check;

import dev.keelson.agent.volume.replica.DrbdSupport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Tells whether the machine can hold copies of replicated volumes. Most clusters have none, so it never warns. */
record ReplicationCheck(Path root, Probe probe, Distribution distribution) {
  List<Finding> check() throws IOException {
    var optional = "this node cannot hold volumes of the class replicated, because ";
    return List.of(Check.REPLICATION.ok(new DrbdSupport(root, probe::hasProgram).lack().map(lack -> switch (lack) {
      case HOST -> optional + "it runs in a container";
      case PROGRAMS -> optional + "it lacks DRBD's programs; for those, run \""
          + distribution.install(List.of("drbd-utils", "kmod")) + "\"";
      case MODULE -> optional + "its kernel has no module drbd; Debian's linux-image-amd64 and linux-image-arm64 have"
          + " it, and so has Ubuntu's linux-modules-extra";
      case VERSION -> optional + "its module drbd is not version 8.4, which is part of Linux";
    }).orElse("DRBD is installed, so this node can hold volumes of the class replicated")));
  }
}
