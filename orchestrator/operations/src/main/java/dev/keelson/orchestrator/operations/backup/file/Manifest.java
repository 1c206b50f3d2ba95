package dev.keelson.orchestrator.operations.backup.file;

import dev.keelson.orchestrator.volume.data.Copy;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * What a backup says about itself without its secret.
 *
 * @param cluster the UID of the namespace kube-system, which a restore keeps; else {@code storeClusterId}
 * @param storeClusterId etcd's cluster id, in hexadecimal
 * @param time as in RFC 3339
 * @param version of the program that wrote it
 * @param server the name of the member whose state it has
 * @param reason such as "scheduled" or "manual"
 * @param tokenId of the server token that encrypts it; empty if a passphrase does
 * @param volumesSince in seconds since 1970; its owner's later snapshots are this backup's. 0 if it has taken none
 * @param volumesOwner the {@link #ownerId} of its snapshots; a number, because earlier manifests may lack only those
 */
public record Manifest(String cluster, String storeClusterId, String time, long revision, String version,
    String server, String reason, String tokenId, long volumesSince, long volumesOwner) {
  /** The reason of a backup that lacks a chosen volume. */
  public static final String INCOMPLETE = "incomplete";
  /** The reason of a backup that is saved while volumes take long. It lasts until the next backup. */
  public static final String INTERIM = "interim";
  /** Explains {@link #lacksVolumes} to the user. */
  public static final String LACK = "some chosen volumes have only an earlier snapshot, or none";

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

  /** Whether it is an incomplete backup of 0.2.0, which does not tell which volumes it lacks. */
  public boolean lacksUnknownVolumes() {
    return reason.equals(INCOMPLETE) && volumesSince == 0;
  }

  /** Stands for a {@link Copy#server}. */
  public static long ownerId(String owner) {
    return UUID.nameUUIDFromBytes(owner.getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
  }

  /** The copy that this backup has taken. Only its time is from the same clock as the manifest's. */
  public Optional<Copy> ownCopy(List<Copy> newestFirst) {
    return newestFirst.stream().filter(copy -> ownerId(copy.server()) == volumesOwner).filter(copy -> {
      var saved = Instant.parse(copy.time());
      return saved.getEpochSecond() > volumesSince && !saved.isAfter(taken());
    }).findFirst();
  }

  /**
   * The copies that stand for this backup: each owner's newest that was catalogued after its own, and then its own,
   * the only one that retention keeps for it. Without an own copy, it is the newest.
   */
  public List<Copy> choices(List<Copy> newestFirst) {
    var own = ownCopy(newestFirst);
    if (own.isEmpty()) {
      return newestFirst.stream().limit(1).toList();
    }
    var owners = new HashSet<String>();
    var choices = newestFirst.subList(0, newestFirst.indexOf(own.get()) + 1).stream()
        .filter(copy -> owners.add(copy.server()) || copy.equals(own.get())).toList();
    // A restore reads one repository, so it could not fall back from another to its own.
    return choices.stream().allMatch(copy -> copy.base().equals(own.get().base())) ? choices : List.of(own.get());
  }

  public boolean needsPassphrase() {
    return tokenId.isEmpty();
  }

  /** Names the secret that opens the backup. */
  public String protection() {
    return needsPassphrase() ? "a passphrase" : "the server token that begins with \"" + tokenId + ".\"";
  }
}
