package dev.keelson.orchestrator.operations.shared;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.orchestrator.pki.ClusterSeal;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes {@link SharedKeyFiles} on all servers of a cluster. The changes are numbered, and kept in the store,
 * encrypted with the key of the cluster's CA. Each server writes the files, puts them to use, and then records the
 * number that it has reached. A server that was down does so before it serves its API.
 *
 * <p>Thread-safe. Calls block, and throw the store's refusals.
 */
public final class KeyHandover {
  private static final Logger LOG = LoggerFactory.getLogger(KeyHandover.class);
  private static final String PURPOSE = "keelson key handover v1";

  private final Path certDir;
  private final StoredRecord<Published> published;
  private final StoredRecord<Reached> reached;
  private final String self;
  private final Supplier<List<Server>> servers;
  private final SecureRandom random = new SecureRandom();
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();

  /** The generation for which the listeners have run. */
  private long inUse;

  /** A member of the store; it is {@code connected} if it runs, as far as this server knows. */
  public record Server(long memberId, String name, boolean connected) {}

  /** Reloads key files. It may be called although its files are unchanged, and is called again if it throws. */
  @FunctionalInterface
  public interface Listener {
    void keysChanged() throws IOException;
  }

  /** Decides on a change. It is called again if another server was faster. */
  @FunctionalInterface
  public interface Change {
    /** Returns new texts by name, an empty text to delete a file, or an empty map to change nothing. */
    Map<String, String> of(Map<String, String> files) throws IOException;
  }

  /** {@code sealed} holds a {@link Changes}, encrypted once with each key of the CA. */
  record Published(long generation, List<String> sealed) {}

  /** The last change of each file. A server skips changes that it has applied, so the operator's later edits stay. */
  record Changes(Map<String, Version> files) {}

  record Version(long generation, String text) {}

  /** The generation that each server uses, by member ID in hexadecimal. */
  record Reached(Map<String, Long> generations) {}

  /** {@code servers} lists all members of the store, including this server's {@code memberId}. */
  public KeyHandover(ObjectStore store, Path certDir, long memberId, Supplier<List<Server>> servers) {
    this.certDir = certDir;
    this.published = new StoredRecord<>(store, "key-changes", Published.class);
    this.reached = new StoredRecord<>(store, "key-generations", Reached.class);
    this.self = Long.toHexString(memberId);
    this.servers = servers;
  }

  public static KeyHandover of(ObjectStore store, Path certDir, StoreMembers members) {
    return new KeyHandover(store, certDir, members.local().selfId(), () -> members.list().stream()
        .map(member -> new Server(member.id(), name(member), members.isConnected(member.id()))).toList());
  }

  private static String name(LocalMember member) {
    return member.name().isEmpty() ? String.join(",", member.peerUrls()) : member.name();
  }

  /** Adds a listener, before {@link #start}. They run in the order in which they were added. */
  public void onChange(Listener listener) {
    listeners.add(listener);
  }

  /** Follows the changes of other servers in the background, until the result is closed. */
  public AutoCloseable start() {
    return published.follow("apply the cluster's new keys", this::apply);
  }

  /**
   * Writes the changes that this server has missed to its files; call it before they are read. It writes nothing to
   * the store, and nothing at all if this server's CA is not the cluster's.
   */
  public synchronized void catchUp() throws IOException {
    var _ = install(published.read());
  }

  /**
   * Makes a change for the whole cluster. When it returns, this server uses it; {@link #laggingServers} names the
   * others.
   */
  public synchronized void publish(Change change) throws IOException {
    try {
      var _ = published.updateIf(current -> successor(current, change));
    } catch (UncheckedIOException failed) {
      throw failed.getCause();
    }
    apply();
  }

  /** The servers that do not use the last change yet. */
  public List<Server> laggingServers() {
    long last = published.read().map(Published::generation).orElse(0L);
    var generations = reached.read().map(Reached::generations).orElse(Map.of());
    return servers.get().stream()
        .filter(server -> generations.getOrDefault(Long.toHexString(server.memberId()), 0L) < last).toList();
  }

  /** Drops changes that were made for keys that the operator has replaced since. */
  public synchronized void discardForeign() throws IOException {
    var current = published.read();
    if (current.isPresent() && decrypt(current, SharedKeyFiles.read(certDir)).isEmpty()) {
      var _ = published.update(last -> new Published(last.orElseThrow().generation() + 1, List.of()));
    }
  }

  private Optional<Published> successor(Optional<Published> current, Change change) {
    try {
      if (!install(current)) {
        throw wrongCaError();
      }
      var files = SharedKeyFiles.read(certDir);
      if (!files.containsKey("ca.key")) {
        throw Refusals.badRequest("servers hand keys to each other with the key of the cluster's CA, which is not in "
            + certDir + ": replace the keys on each server yourself");
      }
      var texts = change.of(Map.copyOf(files));
      if (texts.isEmpty()) {
        return Optional.empty();
      }
      // The files are ahead of the store after the store alone was restored.
      long next = Math.max(generation(files), current.map(Published::generation).orElse(0L)) + 1;
      var versions = new HashMap<>(decrypt(current, files).map(Changes::files).orElse(Map.of()));
      texts.forEach((name, text) -> versions.put(name, new Version(next, text)));
      files.putAll(texts);
      return Optional.of(
          new Published(next, ClusterSeal.of(files, PURPOSE).seal(Records.encode(new Changes(versions)), random)));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Writes the latest changes to the files, runs the listeners, and records the generation as reached. */
  synchronized void apply() throws IOException {
    var current = published.read();
    if (current.isEmpty()) {
      return;
    }
    if (!install(current)) {
      throw wrongCaError();
    }
    long generation = current.get().generation();
    if (generation != inUse) {
      for (var listener : listeners) {
        listener.keysChanged();
      }
      inUse = generation;
    }
    var members = servers.get().stream().map(server -> Long.toHexString(server.memberId())).toList();
    var _ = reached.update(recorded -> {
      var generations = new HashMap<>(recorded.map(Reached::generations).orElse(Map.of()));
      generations.keySet().retainAll(members);
      generations.put(self, generation);
      return new Reached(generations);
    });
  }

  /** Returns false if there are new changes that this server cannot decrypt. */
  private boolean install(Optional<Published> current) throws IOException {
    if (current.isEmpty()) {
      return true;
    }
    var files = SharedKeyFiles.read(certDir);
    long own = generation(files);
    if (current.get().generation() <= own) {
      return true;
    }
    var changes = decrypt(current, files);
    if (changes.isPresent()) {
      var texts = new HashMap<String, String>();
      changes.get().files().entrySet().stream().filter(file -> file.getValue().generation() > own)
          .forEach(file -> texts.put(file.getKey(), file.getValue().text()));
      texts.put(SharedKeyFiles.GENERATION, current.get().generation() + "\n");
      SharedKeyFiles.change(certDir, texts);
      LOG.info("Wrote generation {} of the cluster's keys to {}", current.get().generation(), certDir);
    }
    return changes.isPresent();
  }

  private static Optional<Changes> decrypt(Optional<Published> current, Map<String, String> files) throws IOException {
    var sealed = current.map(Published::sealed).orElse(List.of());
    return sealed.isEmpty() ? Optional.of(new Changes(Map.of()))
        : ClusterSeal.of(files, PURPOSE).open(sealed).flatMap(json -> Records.decode(json, Changes.class));
  }

  private long generation(Map<String, String> files) throws IOException {
    var text = files.getOrDefault(SharedKeyFiles.GENERATION, "0").strip();
    if (!text.matches("\\d{1,18}")) {
      throw new IOException(certDir.resolve(SharedKeyFiles.GENERATION) + " does not contain a number: delete the file");
    }
    return Long.parseLong(text);
  }

  private IOException wrongCaError() {
    return new IOException("the cluster's new keys are encrypted with another CA key than the one in " + certDir
        + ": copy ca.* from another server, or start this one once with --replace-cluster-keys");
  }
}
