package dev.keelson.orchestrator.client.files;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.types.meta.v1.Status;
import dev.keelson.orchestrator.value.RecordJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Transfers shared files in chunks. Each is an ordinary API request, with the usual limits of time and memory. */
public record FileClient(Transport transport) {
  /** The path prefix, to which the file's checksum is appended. */
  public static final String PATH = "/keelson/v1/files/";
  public static final String CONTENT_TYPE = "application/octet-stream";
  /** The status for an uploaded chunk if the server already has the file. */
  public static final int ALREADY_STORED = 200;

  /** Below the API server's limit for a request body. */
  private static final int UPLOAD_CHUNK_BYTES = 2 << 20;
  private static final Backoff POLLING = new Backoff(Duration.ofMillis(20), Duration.ofSeconds(1));

  /** Which servers a request is for: the one that receives it, or all. */
  public enum Scope { SERVER, CLUSTER }

  /**
   * Uploads a file, and waits until every server has a verified copy or has failed to get one. The servers delete it
   * after an hour unless it is in the {@link FileCatalog} by then.
   *
   * @return a warning for each other server that has no copy
   */
  public List<String> upload(Path source, SharedFile file) throws IOException, InterruptedException {
    try (var in = Files.newInputStream(source)) {
      for (long offset = 0; offset < file.size(); offset += UPLOAD_CHUNK_BYTES) {
        if (send("PUT", file, "offset=" + offset, in.readNBytes(UPLOAD_CHUNK_BYTES)).status() == ALREADY_STORED) {
          break;
        }
      }
    }
    var own = awaitFailures(file, Scope.SERVER);
    if (!own.isEmpty()) {
      throw new IOException("server " + own.getFirst().server() + ": " + own.getFirst().failure());
    }
    return awaitFailures(file, Scope.CLUSTER).stream()
        .map(copy -> "server " + copy.server() + " has no copy yet: " + copy.failure()).toList();
  }

  private List<ServerCopy> awaitFailures(SharedFile file, Scope scope) throws IOException, InterruptedException {
    for (var polls = Wait.forever().backingOff(POLLING).start(); ; polls.awaitNext()) {
      var copies = requestCopies(file, scope, polls.failures() == 0);
      if (copies.stream().noneMatch(ServerCopy::pending)) {
        return copies.stream().filter(copy -> !copy.failure().isEmpty()).toList();
      }
    }
  }

  /** Asks servers to get a copy, without waiting for it. With {@code retry}, they forget an earlier failure. */
  public List<ServerCopy> requestCopies(SharedFile file, Scope scope, boolean retry) throws IOException,
      InterruptedException {
    var response = send("POST", file, "local=" + (scope == Scope.SERVER) + "&retry=" + retry, new byte[0]);
    return List.of(RecordJson.decode(response.body(), ServerCopy[].class));
  }

  /** Downloads the file and replaces the target atomically. After a failure, another call resumes the transfer. */
  public void download(SharedFile file, Path target) throws IOException, InterruptedException {
    if (!file.matches(target)) {
      new PartialFile(file, target).complete(source(Scope.CLUSTER));
    }
  }

  public PartialFile.Source source(Scope scope) {
    return (file, offset, suspect) -> send("GET", file,
        "offset=" + offset + "&local=" + (scope == Scope.SERVER) + "&suspect=" + suspect, new byte[0]).body();
  }

  private Transport.Response send(String method, SharedFile file, String query, byte[] body)
      throws IOException, InterruptedException {
    Transport.Response response;
    try {
      response =
          transport.send(new Transport.Request(method, PATH + file.sha256() + "?size=" + file.size() + "&" + query,
          body.length == 0 ? "" : CONTENT_TYPE, body));
    } catch (Unreachable failed) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while transferring " + file.sha256());
      }
      throw new IOException(failed.getMessage() + "; check that the server runs", failed);
    }
    if (response.status() == 404) {
      throw new IOException("the server's release does not support shared files: upgrade and restart it");
    }
    if (response.status() >= 300) {
      throw new IOException(message(response).orElse("the server responded with status " + response.status()));
    }
    return response;
  }

  private static Optional<String> message(Transport.Response response) {
    try {
      return Optional.of(Status.of(RecordJson.decode(response.body(), JsonNode.class)).message())
          .filter(text -> !text.isEmpty());
    } catch (IOException notJson) {
      return Optional.empty();
    }
  }
}
