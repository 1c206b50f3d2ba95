package dev.keelson.orchestrator.operations.witness;

import dev.keelson.api.etcd.local.LocalMember;
import dev.keelson.orchestrator.operations.shared.Records;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Records the servers' API URLs in a file, for commands on a witness, which serves no API itself. Only the worker
 * "witness-kubeconfig" uses an instance.
 */
public final class ApiUrlFile {
  private final Path dataDirectory;
  private final Function<LocalMember, Optional<String>> query;
  private final Set<LocalMember> responded = new HashSet<>();
  private Map<String, String> urls;

  /** The API URLs, by member ID in hexadecimal. */
  record Recorded(Map<String, String> urls) {}

  /** @param query the URL that a member reports; empty if it is down or starting */
  ApiUrlFile(Path dataDirectory, Function<LocalMember, Optional<String>> query) {
    this.dataDirectory = dataDirectory;
    this.query = query;
    this.urls = recorded(dataDirectory);
  }

  /** Returns the recorded URLs; empty unless the data directory belongs to a witness. */
  public static List<String> read(Path dataDirectory) {
    return List.copyOf(recorded(dataDirectory).values());
  }

  /** Queries only the servers that are new, have moved, or have not responded yet. Returns all known URLs. */
  List<String> refresh(List<LocalMember> servers) throws IOException {
    var next = new TreeMap<>(urls);
    next.keySet().retainAll(servers.stream().map(server -> Long.toHexString(server.id())).toList());
    responded.retainAll(servers);
    var fresh = new ArrayList<LocalMember>();
    servers.stream().filter(server -> !responded.contains(server)).forEach(server ->
        query.apply(server).ifPresent(url -> {
          next.put(Long.toHexString(server.id()), url);
          fresh.add(server);
        }));
    if (!next.equals(urls)) {
      Records.write(file(dataDirectory), new Recorded(next));
      urls = next;
    }
    responded.addAll(fresh);
    return List.copyOf(next.values());
  }

  private static Map<String, String> recorded(Path dataDirectory) {
    try {
      return Records.read(file(dataDirectory), Recorded.class).map(Recorded::urls).orElse(Map.of());
    } catch (IOException damaged) {
      return Map.of(); // the witness writes it again when it starts
    }
  }

  private static Path file(Path dataDirectory) {
    return dataDirectory.resolve("member").resolve("api-servers.json");
  }
}
