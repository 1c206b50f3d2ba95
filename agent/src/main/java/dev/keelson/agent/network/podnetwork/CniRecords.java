package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs the files in which CNI records its attachments. They are written without a sync, so a power cut leaves those
 * of new pods empty or torn. The runtime can then never stop their sandboxes, and their addresses are never released.
 */
public final class CniRecords {
  static final Path RESULTS = Path.of("/var/lib/cni/results");

  private static final Logger LOG = LoggerFactory.getLogger(CniRecords.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private CniRecords() {}

  /** Deletes damaged records at the first start after a boot. At a later one, a plugin may be writing a record. */
  public static void repair(NetworkSettings settings) throws IOException {
    if (!Files.exists(settings.state())) {
      repair(RESULTS, settings.addressStores().resolve(CniConfiguration.NETWORK));
    }
  }

  static void repair(Path results, Path addresses) throws IOException {
    for (var file : OwnedFiles.entries(results)) {
      if (Files.isRegularFile(file) && !isJson(file)) {
        delete(file);
      }
    }
    for (var file : OwnedFiles.entries(addresses)) {
      // The file of an address names its sandbox. trim() also removes the zeros of a block that was never written.
      if (IpSyntax.parse(file.getFileName().toString()).isPresent()
          && Files.readString(file, StandardCharsets.ISO_8859_1).trim().isEmpty()) {
        delete(file);
      }
    }
  }

  private static boolean isJson(Path file) throws IOException {
    try {
      return JSON.readTree(Files.readString(file, StandardCharsets.ISO_8859_1)).isObject();
    } catch (JsonProcessingException torn) {
      return false;
    }
  }

  private static void delete(Path file) throws IOException {
    LOG.info("Deleting {}, which was not completely written before the machine stopped", file);
    Files.deleteIfExists(file);
  }
}
