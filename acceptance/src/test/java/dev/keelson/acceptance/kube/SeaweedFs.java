package dev.keelson.acceptance.kube;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A real S3 server with one bucket and one user. */
public record SeaweedFs(ServerProcess process, String endpoint, Path credentials) implements AutoCloseable {
  private static final String USER = "keelson";
  private static final String SECRET = "not-a-secret";

  /** scripts/tests.sh sets the variable. */
  public static Optional<Path> program() {
    return Optional.ofNullable(System.getenv("KEELSON_TEST_WEED")).map(Path::of).filter(Files::isExecutable);
  }

  static SeaweedFs start(Path home, String bucket) throws IOException {
    return start(home, bucket, List.of(), "127.0.0.1");
  }

  /** Starts it in another network namespace. The prefix has the words that run a command there. */
  public static SeaweedFs start(Path home, String bucket, List<String> prefix, String address) throws IOException {
    Files.createDirectories(home);
    var users = Files.writeString(home.resolve("s3.json"), """
        {"identities": [{"name": "%s", "credentials": [{"accessKey": "%1$s", "secretKey": "%s"}],
          "actions": ["Admin", "Read", "Write", "List"]}]}""".formatted(USER, SECRET));
    int port = Ports.free();
    var words = new ArrayList<>(prefix);
    words.addAll(List.of(program().orElseThrow().toString(), "server", "-dir=" + home, "-ip=" + address,
        "-ip.bind=" + address, "-master.telemetry=false", "-master.volumeSizeLimitMB=64", "-volume.max=16",
        "-volume.minFreeSpace=0", "-filer", "-filer.localSocket=filer.sock", "-s3", "-s3.config=" + users,
        "-s3.localSocket=s3.sock", "-s3.port.iceberg=0", "-s3.port=" + port, "-s3.port.grpc=" + Ports.free()));
    for (var part : List.of("master", "volume", "filer")) {
      words.addAll(List.of("-" + part + ".port=" + Ports.free(), "-" + part + ".port.grpc=" + Ports.free()));
    }
    var server = new SeaweedFs(ServerProcess.start(words, Map.of("NO_PROXY", "*"), home),
        "http://" + address + ":" + port,
        Files.writeString(home.resolve("credentials"),
            "[default]\naws_access_key_id = " + USER + "\naws_secret_access_key = " + SECRET + "\n"));
    try {
      Await.until("SeaweedFS stores an object", JoiningServer.LIMIT, server.process::tail, () -> {
        var _ = server.put(prefix, home, bucket, "");
        return server.put(prefix, home, bucket + "/ready", "yes");
      });
      return server;
    } catch (RuntimeException | AssertionError failed) {
      server.close();
      throw failed;
    }
  }

  private boolean put(List<String> prefix, Path home, String path, String content) {
    var words = new ArrayList<>(prefix);
    words.addAll(List.of("curl", "--silent", "--fail", "--noproxy", "*", "--aws-sigv4", "aws:amz:us-east-1:s3",
        "--user", USER + ":" + SECRET, "--header", "x-amz-content-sha256: UNSIGNED-PAYLOAD", "--header",
        "Content-Type: text/plain", "--request", "PUT", "--data-binary", content, endpoint + "/" + path));
    return Command.run(words, Map.of(), home, "").exit() == 0;
  }

  @Override
  public void close() {
    process.kill();
  }
}
