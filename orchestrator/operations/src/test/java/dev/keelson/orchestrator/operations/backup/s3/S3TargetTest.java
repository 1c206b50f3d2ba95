package dev.keelson.orchestrator.operations.backup.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.keelson.base.UserError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A bucket that accepts every upload, and refuses every read with a chosen error. */
final class S3TargetTest {
  private final List<String> checksums = new CopyOnWriteArrayList<>();
  private volatile String readError = "AccessDenied";
  private HttpServer server;
  private S3Target target;

  @TempDir
  private Path directory;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::serve);
    server.start();
    var keys = Files.writeString(
        directory.resolve("keys"), "[default]\naws_access_key_id = id\naws_secret_access_key = secret\n");
    Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
    target = CommandLine.populateCommand(new S3Flags(), "--backup-s3-credentials-file=" + keys,
            "--backup-s3-endpoint=http://127.0.0.1:" + server.getAddress().getPort())
        .target(S3Url.parse("s3://bucket/backups/"), directory);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      int length = exchange.getRequestBody().readAllBytes().length;
      var method = exchange.getRequestMethod();
      if (method.equals("PUT")) {
        checksums.add(length + " " + exchange.getRequestHeaders().getFirst("Content-MD5"));
      }
      var result = (length == 0 ? "Initiate" : "Complete") + "MultipartUploadResult";
      var body = method.equals("GET") ? "<Error><Code>" + readError + "</Code></Error>"
          : "<" + result + "><UploadId>1</UploadId></" + result + ">";
      exchange.getResponseHeaders().set("ETag", "1");
      exchange.sendResponseHeaders(method.equals("GET") ? 403 : 200, body.length());
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }

  @Test
  void every_object_and_part_has_the_checksum_that_object_lock_requires() throws IOException {
    for (int size : List.of(3, S3Transport.PART_BYTES + 1)) {
      var file = Files.write(directory.resolve("zeros"), new byte[size]);
      var readBack = assertThrows(IOException.class, () -> target.upload(file, "zeros"));
      assertTrue(String.valueOf(readBack.getMessage()).contains("AccessDenied"), readBack::toString);
    }
    assertEquals(
        List.of("3 aT6a+E09/MceZA4AW9xeLg==", "8388608 lplbWNTL9qqpBBtPAMf2rg==", "1 k7iFrf4NoInN9jSQT9WfcQ=="),
        checksums);
  }

  /** Retention and listings skip a file after a UserError, and stop after an IOException. */
  @Test
  void an_archived_object_is_an_unreadable_file_and_no_failure_of_the_bucket() {
    assertThrows(IOException.class, () -> target.manifest("old"));
    readError = "InvalidObjectState";
    var archived = assertThrows(UserError.class, () -> target.manifest("old"));
    assertTrue(String.valueOf(archived.getMessage()).contains("archive storage class"), archived::toString);
  }
}
