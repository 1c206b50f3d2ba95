package dev.keelson.agent.volume.job;

import dev.keelson.orchestrator.volume.data.Job;
import java.util.Optional;

/** A copy of a volume that belongs to a transfer, and that no pod can use. */
record TransferCopy(String volume, String transfer, Role role) {
  enum Role {
    /** The copy is being created or deleted, so its content is worthless. */
    PARTIAL(".incoming", ".partial"),
    INCOMING(".incoming", ""),
    /** The copy was in use until it was sealed. */
    HELD(".held", "");

    final String directory;
    final String suffix;

    Role(String directory, String suffix) {
      this.directory = directory;
      this.suffix = suffix;
    }
  }

  static TransferCopy of(Job job, Role role) {
    return new TransferCopy(job.items().getFirst().volume(), job.transfer(), role);
  }

  static Optional<TransferCopy> parse(String fileName, Role role) {
    var parts = fileName.split("\\.", -1);
    return parts.length < 2 || !JobRules.isLabel(parts[0]) ? Optional.empty()
        : Optional.of(new TransferCopy(parts[0], parts[1], role)).filter(spare -> spare.fileName().equals(fileName));
  }

  TransferCopy withRole(Role other) {
    return new TransferCopy(volume, transfer, other);
  }

  String fileName() {
    return volume + "." + transfer + role.suffix;
  }
}
