package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.orchestrator.volume.data.BackupCopy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The unencrypted metadata of a backup.
 *
 * @param cluster the UID of the namespace kube-system, which a restore keeps; else {@code storeClusterId}
 * @param storeClusterId etcd's cluster id, in hexadecimal
 * @param time when it was taken, in RFC 3339 format
 * @param version the version of the program that wrote it
 * @param server the name of the member that was backed up
 * @param reason such as "scheduled" or "manual"
 * @param tokenId the ID of the server token that encrypts it; empty if a passphrase does
 * @param volumesSince the epoch second after which the owner's snapshots belong to this backup; 0 if it took none
 * @param volumesOwner the {@link #ownerId} of its snapshots; a number, because only numeric fields may be absent in
 *     older manifests
 */
public record Manifest(String cluster, String storeClusterId, String time, long revision, String version,
    String server, String reason, String tokenId, long volumesSince, long volumesOwner) {
  /** The reason of a backup that lacks a chosen volume. */
  public static final String INCOMPLETE = "incomplete";
  /** The reason of a backup that is saved during a slow backup of volumes. It is kept until the next backup. */
  public static final String INTERIM = "interim";
  /** Explains {@link #lacksVolumes} to the user. */
  public static final String LACKS_VOLUMES_TEXT = "some chosen volumes have only an earlier snapshot, or none";

  public Manifest {
    var _ = Instant.parse(time);
  }

  public Instant taken() {
    return Instant.parse(time);
  }

  /** Whether some chosen volumes may have only an earlier snapshot, or none. */
  public boolean lacksVolumes() {
    return reason.equals(INCOMPLETE) || reason.equals(INTERIM);
  }

  /** Whether it is an incomplete backup of 0.2.0, which does not record which volumes it lacks. */
  public boolean lacksUnknownVolumes() {
    return reason.equals(INCOMPLETE) && volumesSince == 0;
  }

  /** Hashes a {@link BackupCopy#server} to a number. */
  public static long ownerId(String owner) {
    return UUID.nameUUIDFromBytes(owner.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
  }

  /** Returns the copy that this backup took. Only the owner's copies are timed by the same clock as the manifest. */
  public Optional<BackupCopy> ownCopy(List<BackupCopy> newestFirst) {
    return newestFirst.stream().filter(copy -> ownerId(copy.server()) == volumesOwner).filter(copy -> {
      var saved = Instant.parse(copy.time());
      return saved.getEpochSecond() > volumesSince && !saved.isAfter(taken());
    }).findFirst();
  }

  /**
   * Returns the copies that a restore of this backup may use, best first: each owner's newest copy that is newer than
   * the backup's own, then its own, which is the only one that retention keeps for it. Without an own copy, returns the
   * newest.
   */
  public List<BackupCopy> restoreCandidates(List<BackupCopy> newestFirst) {
    var own = ownCopy(newestFirst);
    if (own.isEmpty()) {
      return newestFirst.stream().limit(1).toList();
    }
    var owners = new HashSet<String>();
    var choices = newestFirst.subList(0, newestFirst.indexOf(own.get()) + 1).stream()
        .filter(copy -> owners.add(copy.server()) || copy.equals(own.get())).toList();
    // A restore reads one repository, so it could not fall back to the own copy in a different one.
    return choices.stream().allMatch(copy -> copy.base().equals(own.get().base())) ? choices : List.of(own.get());
  }

  public boolean needsPassphrase() {
    return tokenId.isEmpty();
  }

  /** Names the secret that opens the backup. */
  public String secretDescription() {
    return needsPassphrase() ? "a passphrase" : "the server token that begins with \"" + tokenId + ".\"";
  }
}
