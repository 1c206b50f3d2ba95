package dev.keelson.localcluster.images;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The image archives of one node, and what its agent reports about them.
 *
 * @param data the agent's data directory
 * @param directory the directory that the agent imports archives from
 * @param log where a user finds the agent's log
 */
public record NodeImages(String name, Path data, Path directory, String log, BooleanSupplier isRunning) {
  static final String PREFIX = "loaded-";

  private static final Duration POLL_PERIOD = Duration.ofMillis(50);
  private static final int READABLE_LENGTH_MAX = 150;

  /** Each image name has its own file, so that loading the name again replaces that image and no other. */
  Path archive(ImageName image) {
    var readable = image.familiar().replaceAll("[^\\w.-]", "_");
    var hash = Sha256.newDigest();
    hash.update(image.toString().getBytes(UTF_8));
    return directory.resolve(PREFIX + readable.substring(0, Math.min(readable.length(), READABLE_LENGTH_MAX)) + "-"
        + Sha256.hex(hash).substring(0, 12) + ".tar");
  }

  /** Returns the images of all imported archives, including archives that an administrator has copied there. */
  List<ImageName> imported() throws IOException {
    return report().valueStream().flatMap(entry -> entry.path("images").valueStream())
        .flatMap(image -> ImageName.parse(image.asText()).stream()).toList();
  }

  /**
   * Waits until the agent has imported the present content of an archive.
   *
   * @return false if the node does not run
   */
  boolean awaitImport(ImageName image, Duration limit) throws IOException, InterruptedException {
    return Wait.atMost(limit).every(POLL_PERIOD).untilPresent(() -> outcome(image))
        .orElseThrow(() -> new UserError(name + " has not imported " + image.familiar() + " after " + limit.toSeconds()
            + " s, and will import it once its agent is working: see " + log));
  }

  /** Returns the result of {@link #awaitImport}, or nothing while the import is pending. */
  private Optional<Boolean> outcome(ImageName image) throws IOException {
    if (!isRunning.getAsBoolean()) {
      return Optional.of(false);
    }
    var result = result(archive(image));
    if (result.isPresent() && result.get().has("error")) {
      throw new UserError(name + " could not import " + image.familiar() + " (" + result.get().path("error").asText()
          + "): correct that, and load the image again");
    }
    return result.map(_ -> true);
  }

  /** Matches by file name, because the agent reports its own paths, which differ in a local cluster's node. */
  private Optional<JsonNode> result(Path archive) throws IOException {
    var status = Files.readAttributes(archive, "unix:size,ino,ctime");
    var stamp = status.get("size") + " " + status.get("ino") + " " + status.get("ctime");
    return report().propertyStream().filter(entry -> entry.getKey().endsWith("/" + archive.getFileName()))
        .map(Map.Entry::getValue).filter(entry -> entry.path("stamp").asText().equals(stamp)).findFirst();
  }

  private JsonNode report() throws IOException {
    try {
      return Json.read(data.resolve("imported-images.json"));
    } catch (NoSuchFileException nothingImported) {
      return Json.object();
    }
  }
}
