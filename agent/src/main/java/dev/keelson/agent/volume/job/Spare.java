package dev.keelson.agent.volume.job;

import dev.keelson.orchestrator.volume.data.Job;
import java.util.Optional;

/** A copy of a volume that belongs to a transfer, and that no pod can use. */
record Spare(String volume, String transfer, Role role) {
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

  static Spare of(Job job, Role role) {
    return new Spare(job.items().getFirst().volume(), job.transfer(), role);
  }

  static Optional<Spare> parse(String fileName, Role role) {
    var parts = fileName.split("\\.", -1);
    return parts.length < 2 || !JobRules.isLabel(parts[0]) ? Optional.empty()
        : Optional.of(new Spare(parts[0], parts[1], role)).filter(spare -> spare.fileName().equals(fileName));
  }

  Spare as(Role other) {
    return new Spare(volume, transfer, other);
  }

  String fileName() {
    return volume + "." + transfer + role.suffix;
  }
}
