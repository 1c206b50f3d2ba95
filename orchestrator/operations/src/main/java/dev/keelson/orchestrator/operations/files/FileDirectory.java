package dev.keelson.orchestrator.operations.files;

import dev.keelson.base.Causes;
import dev.keelson.orchestrator.client.files.CatalogFollower;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.PartialFile;
import dev.keelson.orchestrator.client.files.ServerCopy;
import dev.keelson.orchestrator.client.files.SharedFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one server's copies of the shared files, each named after its checksum. The worker of the
 * {@link CatalogFollower} runs {@link #reconcile}; the other methods are thread-safe.
 */
final class FileDirectory {
  /** How long a file is kept after the last request for it, if it does not appear in the catalog. */
  private static final Duration GRACE = Duration.ofHours(1);

  private static final Logger LOG = LoggerFactory.getLogger(FileDirectory.class);
  private static final Pattern NAME = Pattern.compile("\\.?([0-9a-f]{64})(\\.part)?");
  /** Small enough for a slow link to deliver within a request's timeout, and for many nodes to fetch at once. */
  private static final int CHUNK_BYTES = 500 << 10;
  /** The minimum time between verifications of a file: any node can request one, and it reads the whole file. */
  private static final Duration VERIFY_PERIOD = Duration.ofMinutes(10);

  private final String server;
  private final Path directory;
  private final PartialFile.Source peers;
  private final Runnable wake;
  private final InstantSource clock;
  /** The time until which each checksum's file is kept. Entries are added under the lock that deletions take. */
  private final Map<String, Instant> heldUntil = new ConcurrentHashMap<>();
  /** The requested fetches. Each completes with the cause of its failure, or with an empty string. */
  private final Map<SharedFile, CompletableFuture<String>> requested = new ConcurrentHashMap<>();
  private final Set<SharedFile> toVerify = ConcurrentHashMap.newKeySet();
  private final Map<SharedFile, Instant> verified = new ConcurrentHashMap<>();
  private Optional<Set<FileCatalog.Entry>> previous = Optional.empty();
  private int failedPasses;

  /** @param wake requests a pass */
  FileDirectory(String server, Path directory, PartialFile.Source peers, Runnable wake, InstantSource clock) {
    this.server = server;
    this.directory = directory;
    this.peers = peers;
    this.wake = wake;
    this.clock = clock;
  }

  boolean has(SharedFile file) {
    return path(file).toFile().length() == file.size();
  }

  private Path path(SharedFile file) {
    return directory.resolve(file.sha256());
  }

  byte[] read(SharedFile file, long offset, boolean suspect) throws IOException {
    var chunk = new byte[(int) Math.min(CHUNK_BYTES, file.size() - offset)];
    try (var in = new RandomAccessFile(path(file).toFile(), "r")) {
      in.seek(offset);
      in.readFully(chunk);
    }
    if (suspect && verified.getOrDefault(file, Instant.MIN).plus(VERIFY_PERIOD).isBefore(clock.instant())) {
      verified.put(file, clock.instant());
      toVerify.add(file);
      wake.run();
    }
    return chunk;
  }

  /** Returns false if the whole file is here already. */
  boolean write(SharedFile file, long offset, byte[] chunk) throws IOException {
    hold(file.sha256());
    if (has(file)) {
      return false;
    }
    new PartialFile(file, path(file)).write(offset, chunk);
    return true;
  }

  /** Asks the next pass to complete the file, from an upload or from other servers. */
  ServerCopy request(SharedFile file, boolean retry) {
    hold(file.sha256());
    var result = requested.compute(file, (_, known) -> known == null || retry ? new CompletableFuture<>() : known);
    if (has(file)) {
      return new ServerCopy(server, false, "");
    }
    if (result.isDone()) {
      return new ServerCopy(server, false, result.join());
    }
    wake.run();
    return new ServerCopy(server, true, "");
  }

  private synchronized void hold(String sha256) {
    if (heldUntil.put(sha256, clock.instant().plus(GRACE)) == null) {
      wake.run(); // the pass schedules the expiry
    }
  }

  Optional<Duration> reconcile(FileCatalog.Snapshot catalog) throws IOException, InterruptedException {
    deleteUnused(catalog);
    for (var file : List.copyOf(toVerify)) {
      toVerify.remove(file);
      if (has(file) && !file.matches(path(file))) {
        LOG.warn("{} is damaged; fetching it from another server", path(file));
        Files.delete(path(file));
      }
    }
    for (var request : Map.copyOf(requested).entrySet()) {
      if (!request.getValue().isDone()) {
        request.getValue().complete(fetch(request.getKey()));
      }
    }
    boolean failed = false;
    for (var entry : catalog.entries()) {
      var failure = fetch(entry.file());
      if (!failure.isEmpty() && failedPasses == 0) {
        LOG.warn("Failed to copy {} from another server; will retry: {}", entry.name(), failure);
      }
      failed |= !failure.isEmpty();
    }
    failedPasses = failed ? failedPasses + 1 : 0;
    return failed ? Optional.of(CatalogFollower.RETRY.after(failedPasses))
        : heldUntil.values().stream().min(Instant::compareTo)
            .map(first -> Duration.between(clock.instant(), first).plusSeconds(1));
  }

  private String fetch(SharedFile file) throws InterruptedException {
    try {
      if (!has(file)) {
        new PartialFile(file, path(file)).complete(peers);
      }
      return "";
    } catch (IOException | RuntimeException failed) {
      return Causes.of(failed);
    }
  }

  private synchronized void deleteUnused(FileCatalog.Snapshot catalog) {
    var present = listFiles();
    if (previous.isEmpty()) {
      present.values().forEach(this::hold); // an upload may have been under way at the restart
    }
    // Only a new entry ends a hold: an old one may be removed while the same file is uploaded again.
    catalog.entries().stream().filter(entry -> !previous.orElse(Set.of()).contains(entry))
        .forEach(entry -> heldUntil.remove(entry.file().sha256()));
    previous = Optional.of(Set.copyOf(catalog.entries()));
    heldUntil.values().removeIf(until -> until.isBefore(clock.instant()));
    requested.keySet().removeIf(file -> !heldUntil.containsKey(file.sha256()));
    var kept = new HashSet<>(heldUntil.keySet());
    catalog.entries().forEach(entry -> kept.add(entry.file().sha256()));
    present.forEach((path, sha256) -> {
      if (!kept.contains(sha256) && !path.toFile().delete()) {
        LOG.warn("Failed to delete {}, which is no longer needed", path);
      }
    });
    verified.keySet().removeIf(file -> !has(file));
  }

  /** Maps each complete or partial file in the directory to its checksum. */
  private Map<Path, String> listFiles() {
    return Stream.ofNullable(directory.toFile().list()).flatMap(Arrays::stream).map(NAME::matcher)
        .filter(match -> match.matches())
        .collect(Collectors.toMap(match -> directory.resolve(match.group()), match -> match.group(1)));
  }
}
