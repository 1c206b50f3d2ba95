package dev.keelson.orchestrator.operations.backup.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.Causes;
import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.operations.backup.s3.ObjectPart;
import dev.keelson.orchestrator.operations.backup.s3.S3Folder;
import dev.keelson.orchestrator.operations.shared.Records;
import dev.keelson.serving.http.BlockingResponseStream;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.HttpCall;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers version 2 of restic's REST protocol from one repository in S3, on the request's thread. No request can
 * change or delete a file, except a lock. A file is named after its SHA-256, so writing it again changes nothing.
 *
 * @param appends false to permit only reads
 */
record AppendOnlyRepository(S3Folder folder, boolean appends) {
  private static final Logger LOG = LoggerFactory.getLogger(AppendOnlyRepository.class);
  private static final String CONFIG = "config";
  private static final Pattern PATH = Pattern.compile("(data|index|keys|locks|snapshots)/([0-9a-f]{64})?");
  private static final Pattern RANGE = Pattern.compile("bytes=(\\d{1,15})-(\\d{1,15})?");
  private static final String BINARY = "application/octet-stream";
  private static final int PART_BYTES = 4 << 20;

  /** An element of a listing. */
  record Listed(String name, long size) {}

  /** Serves a path within the repository. */
  void serve(HttpCall call, String path) throws IOException, InterruptedException {
    var file = PATH.matcher(path);
    boolean reads = call.method().equals("GET") || call.method().equals("HEAD");
    if (!reads && !appends) {
      refuse(call, 403, "the ticket permits only reads");
    } else if (path.isEmpty() && call.method().equals("POST")) {
      accept(call); // a bucket needs no directories
    } else if (path.equals(CONFIG)) {
      serveFile(call, CONFIG, CONFIG, "");
    } else if (!file.matches()) {
      refuse(call, 400, "a repository has no such file");
    } else if (file.group(2) != null) {
      var type = file.group(1);
      var id = file.group(2);
      serveFile(call, type, type.equals("data") ? "data/" + id.substring(0, 2) + "/" + id : path, id);
    } else if (reads) {
      var files = folder.list(file.group(1)).stream().map(entry -> new Listed(entry.name(), entry.bytes())).toList();
      call.respond(200, "application/vnd.x.restic.rest.v2", Records.encode(files));
    } else {
      refuse(call, 403, "the repository is append-only");
    }
  }

  private void serveFile(HttpCall call, String type, String name, String id) throws IOException, InterruptedException {
    switch (call.method()) {
      case "GET", "HEAD" -> read(call, name);
      case "POST" -> write(call, type, name, id);
      case "DELETE" -> {
        if (type.equals("locks")) {
          folder.delete(name);
          accept(call);
        } else {
          refuse(call, 403, "the repository is append-only");
        }
      }
      default -> refuse(call, 405, "restic has no such request");
    }
  }

  /** The configuration is the last file of a new repository. Keys are refused after it: restic tries only twenty. */
  private void write(HttpCall call, String type, String name, String id) throws IOException {
    if (!type.equals(CONFIG) && !Sha256.hex(call.body()).equals(id)) {
      refuse(call, 400, "the content does not have the file's name as its SHA-256");
    } else if ((type.equals(CONFIG) || type.equals("keys")) && folder.read(CONFIG, 0, 1).isPresent()) {
      refuse(call, 403, "the repository exists");
    } else {
      folder.write(name, call.body());
      accept(call);
    }
  }

  private void read(HttpCall call, String name) throws IOException, InterruptedException {
    var range = RANGE.matcher(call.header("range").orElse(""));
    long from = range.matches() ? Long.parseLong(range.group(1)) : 0;
    long wanted = range.matches() && range.group(2) != null ? Long.parseLong(range.group(2)) + 1 : Long.MAX_VALUE;
    boolean head = call.method().equals("HEAD");
    var first = folder.read(name, from, head ? 1 : partBytes(from, wanted));
    if (first.isEmpty()) {
      refuse(call, 404, "there is no such file");
      return;
    }
    long end = Math.min(wanted, first.get().objectBytes());
    if (from > 0 && from >= end) {
      refuse(call, 416, "the range is outside of the file");
      return;
    }
    // restic needs the length. It speaks HTTP/2, where a streamed response can have one.
    var response = new BlockingResponseStream(call.beginFinite(end - from < first.get().objectBytes() ? 206 : 200,
        BINARY, List.of(new Header("Content-Length", Long.toString(end - from)))));
    if (head) {
      response.end();
    } else {
      send(response, name, first.get().bytes(), from, end);
    }
  }

  private void send(BlockingResponseStream response, String name, byte[] first, long from, long end)
      throws InterruptedException {
    try {
      response.write(first);
      for (long at = from + first.length; at < end; ) {
        byte[] part = folder.read(name, at, partBytes(at, end)).map(ObjectPart::bytes).filter(bytes -> bytes.length > 0)
            .orElseThrow(() -> new IOException("it was changed meanwhile"));
        response.write(part);
        at += part.length;
      }
      response.end();
    } catch (IOException | UserError failed) {
      LOG.warn("Failed to read the file {} of a repository from S3: {}", name, Causes.of(failed));
      response.abort();
    }
  }

  private static int partBytes(long from, long end) {
    return Math.clamp(end - from, 1, PART_BYTES);
  }

  private static void accept(HttpCall call) {
    call.respond(200, "", new byte[0]);
  }

  static void refuse(HttpCall call, int status, String cause) {
    try {
      call.respond(status, "text/plain; charset=utf-8", (cause + "\n").getBytes(UTF_8));
    } catch (IllegalStateException begun) {
      LOG.debug("{} {} failed after the response had started", call.method(), call.path(), begun);
    }
  }
}
