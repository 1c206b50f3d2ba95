package dev.keelson.orchestrator.operations.shared;

import dev.keelson.base.Sha256;
import dev.keelson.base.TextFile;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if the servers' files for authentication, authorization and auditing differ. It cannot be an error, because the
 * files are changed on one server after the other. Each server records the digests of its own in the store.
 * The worker "access-files" owns all fields.
 */
public final class AccessFiles {
  private static final Logger LOG = LoggerFactory.getLogger(AccessFiles.class);
  private static final Duration PERIOD = Duration.ofMinutes(1);

  private final StoredRecord<Digests> record;
  private final String server;
  private final Map<String, Path> files;
  private final Supplier<List<String>> servers;
  private List<String> previous = List.of();
  private List<String> reported = List.of();

  /** @param servers for each server that has such files, their digests by flag */
  record Digests(Map<String, Map<String, String>> servers) {}

  /**
   * @param files this server's files, by flag
   * @param servers the names of the current members
   */
  public AccessFiles(ObjectStore store, String server, Map<String, Path> files, Supplier<List<String>> servers) {
    this.record = new StoredRecord<>(store, "access-files", Digests.class);
    this.server = server;
    this.files = files;
    this.servers = servers;
  }

  /** Closing the result stops the comparisons. */
  public AutoCloseable start() {
    return Workers.SYSTEM.named("access-files").firstAfter(PERIOD)
        .onFailure(failed -> LOG.debug("Failed to compare the servers' access files; will retry", failed))
        .repeat(PERIOD, () -> compare().forEach(LOG::warn))::cancel;
  }

  /** Returns a warning for each difference that was also found last time, and has not been reported yet. */
  List<String> compare() throws IOException {
    var names = servers.get();
    var current = names.size() < 2 ? List.<String>of() : differences(names);
    var persistent = current.stream().filter(previous::contains).toList();
    var unreported = persistent.stream().filter(warning -> !reported.contains(warning)).toList();
    previous = current;
    reported = persistent;
    return unreported;
  }

  private List<String> differences(List<String> names) throws IOException {
    var own = new TreeMap<String, String>();
    for (var file : files.entrySet()) {
      own.put(file.getKey(),
          Sha256.hex(TextFile.read(file.getValue()).text()));
    }
    var all = record.read().map(Digests::servers).orElse(Map.of());
    if (!own.equals(all.getOrDefault(server, Map.of()))) {
      var _ = record.update(latest -> {
        var next = new TreeMap<>(latest.map(Digests::servers).orElse(Map.of()));
        next.keySet().retainAll(names);
        next.put(server, own);
        return new Digests(next);
      });
    }
    return names.stream().filter(name -> !name.isEmpty() && !name.equals(server)).flatMap(name -> {
      var theirs = all.getOrDefault(name, Map.of());
      return Stream.concat(own.keySet().stream(), theirs.keySet().stream()).distinct()
          .filter(flag -> !Objects.equals(own.get(flag), theirs.get(flag)))
          .map(flag -> "The file of --" + flag + " differs between this server and " + name + ", or only one of them"
              + " has it, so they treat the same request differently: give all servers the same file");
    }).toList();
  }
}
