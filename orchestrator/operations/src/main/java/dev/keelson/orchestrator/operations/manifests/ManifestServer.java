package dev.keelson.orchestrator.operations.manifests;

import dev.keelson.orchestrator.client.ApiClient;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * The server whose manifests are applied.
 *
 * @param member the id of its member
 * @param members the ids of all current members
 * @param client acts as an administrator
 */
public record ManifestServer(Path dataDirectory, String name, String member, Supplier<Set<String>> members,
    Supplier<ApiClient> client, InstantSource clock, RandomGenerator random) {
  Path directory() {
    return dataDirectory.resolve("manifests");
  }

  /**
   * Returns the file with the token of this server's inventories; it exists while there may be any. It is lost with the
   * member's data, so that a restored or reinstalled server does not take its empty directory for a deletion.
   */
  Path tokenFile() {
    return dataDirectory.resolve("member/manifests-token");
  }
}
