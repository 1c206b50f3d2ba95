package dev.keelson.agent.volume.replica;

import dev.keelson.agent.volume.home.ImageFiles;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.base.TextFile;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.orchestrator.replication.LocalCopy;
import dev.keelson.orchestrator.value.RecordJson;
import dev.keelson.orchestrator.volume.data.Replica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files of one copy. Its image is not called {@link ImageFiles#IMAGE}, so that nothing mounts it past DRBD, not
 * even an earlier release.
 */
public record ReplicaHome(VolumeHomes homes, String volume) {
  /** See {@link LocalCopy.Stored#writesAlone}. */
  static final String ALONE = "alone";

  private static final String DISK = "disk";
  private static final String METADATA = "metadata";
  /** It is written last. */
  private static final String KEY = "key";
  private static final String ATTACHED = "attached";
  /** Where a copy is while it is created or deleted, so that the home never has half of one. */
  private static final String PARTIAL = ".partial-replicas";
  private static final long MIB = 1 << 20;
  /** DRBD's bitmap has one bit for 4 KiB. */
  private static final long BYTES_PER_BITMAP_BYTE = 32 << 10;

  /** Whether a sized home is the copy of a replicated volume. */
  public static boolean isCopy(Path home) {
    return isFile(home.resolve(DISK));
  }

  private static boolean isFile(Path file) {
    return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS);
  }

  Path directory() {
    return homes.home(volume);
  }

  Path disk() {
    return directory().resolve(DISK);
  }

  Path metadata() {
    return directory().resolve(METADATA);
  }

  Path mountPoint() {
    return directory().resolve(VolumeHomes.MOUNT);
  }

  Optional<ReplicaKey> key() throws IOException {
    var file = directory().resolve(KEY);
    return !isFile(file) || !isFile(disk()) || !isFile(metadata()) ? Optional.empty()
        : Optional.of(RecordJson.decode(TextFile.bytes(file), ReplicaKey.class));
  }

  /** @param endpoint completes a public key */
  LocalCopy.Stored read(Function<String, Replica.Endpoint> endpoint) throws IOException {
    if (!Files.isDirectory(directory())) {
      return LocalCopy.Stored.ABSENT;
    }
    var key = key();
    return new LocalCopy.Stored(true, key.map(ReplicaKey::publicKey).map(endpoint).orElse(Replica.Endpoint.NONE),
        key.isPresent() ? Files.size(disk()) : 0, isFile(directory().resolve(ATTACHED)),
        isFile(directory().resolve(ALONE)));
  }

  void create(long bytes) throws IOException, InterruptedException {
    var partial = partial();
    homes.delete(partial);
    try {
      Files.createDirectories(partial);
      homes.allocateImage(partial.resolve(DISK), bytes);
      createMetadata(partial);
      writeKey(partial);
      homes.rename(partial, directory());
    } finally {
      homes.delete(partial);
    }
  }

  /** Makes the image of a sized home, or of a former copy, the source of a full resynchronisation. */
  void adopt() throws IOException, InterruptedException {
    var image = directory().resolve(ImageFiles.IMAGE);
    homes.unmount(directory());
    if (isFile(image)) {
      AtomicFile.commit(image, disk());
    }
    if (!isFile(disk())) {
      throw new IOException(directory() + " has no disk image; restore the claim from a backup");
    }
    if (ImageFiles.loopDevice(disk()).isPresent()) {
      throw new IOException(disk() + " is still mounted elsewhere; wait for running backups, or stop what uses it");
    }
    for (var name : List.of(KEY, ATTACHED, METADATA)) {
      Files.deleteIfExists(directory().resolve(name));
    }
    createMetadata(directory());
    // A new generation of the data, which is consistent and up to date. The lowest bit is DRBD's own.
    drbdmeta(directory(), "set-gi", "%016X:0:0:0:1:1".formatted(new SecureRandom().nextLong() & ~1L));
    setWritesAlone(true);
    writeKey(directory());
  }

  private static void createMetadata(Path home) throws IOException, InterruptedException {
    ImageFiles.create(home.resolve(METADATA), metadataBytes(Files.size(home.resolve(DISK))));
    drbdmeta(home, "create-md");
  }

  private static long metadataBytes(long diskBytes) {
    return (Math.ceilDiv(diskBytes / BYTES_PER_BITMAP_BYTE, MIB) + 1) * MIB;
  }

  /** Does not go through drbdadm, which may report each new device to DRBD's makers. */
  private static void drbdmeta(Path home, String... command) throws IOException, InterruptedException {
    var file = home.resolve(METADATA);
    ImageFiles.TOOLS.run(Stream.concat(Stream.of("drbdmeta", "--force", "-", "v08", file.toString(), "flex-external"),
        Stream.of(command)).toArray(String[]::new));
    FileSync.sync(file);
  }

  private static void writeKey(Path home) throws IOException {
    AtomicFile.writeSecret(home.resolve(KEY), RecordJson.write(ReplicaKey.generate()).toString());
  }

  /** The disk grows last, because its size tells that the growth is done. */
  void grow(long bytes) throws IOException, InterruptedException {
    homes.allocateImage(metadata(), metadataBytes(bytes));
    homes.allocateImage(disk(), bytes);
  }

  void markAttached() throws IOException {
    mark(ATTACHED);
  }

  void setWritesAlone(boolean isAlone) throws IOException {
    if (isAlone) {
      mark(ALONE);
    } else if (Files.deleteIfExists(directory().resolve(ALONE))) {
      FileSync.sync(directory());
    }
  }

  /** The file is empty, so that it can be created on a full disk. */
  private void mark(String name) throws IOException {
    Files.write(directory().resolve(name), new byte[0]);
    FileSync.sync(directory());
  }

  void delete() throws IOException, InterruptedException {
    homes.delete(partial());
    homes.unmount(directory());
    homes.rename(directory(), partial());
    homes.delete(partial());
  }

  void setAside() throws IOException, InterruptedException {
    homes.setAside(directory(), volume + ".replica");
  }

  /** Frees the space of the copies that an earlier agent was creating or deleting. */
  static void deletePartial(VolumeHomes homes) throws IOException, InterruptedException {
    homes.delete(homes.directory().resolve(PARTIAL));
  }

  private Path partial() {
    return homes.directory().resolve(PARTIAL, volume);
  }
}
