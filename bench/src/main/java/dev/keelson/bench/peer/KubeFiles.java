package dev.keelson.bench.peer;

import dev.keelson.bench.wire.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The files that Kubernetes' own programs share. */
record KubeFiles(Path home, TlsFiles tls, Path users) {
  static KubeFiles create(Path under) throws IOException, InterruptedException {
    var home = Files.createTempDirectory(under, "kubernetes-").toAbsolutePath();
    return new KubeFiles(home, Certificates.create(home),
        Files.writeString(home.resolve("users.csv"), ApiServers.USERS));
  }

  /** Returns the log file of a program on the server whose API has this port. */
  Path log(Path program, int port) {
    return home.resolve(program.getFileName() + "-" + port + ".log");
  }

  Path writeKubeconfig(int port, String token) throws IOException {
    return Files.writeString(home.resolve(token + "-" + port + ".conf"), """
        apiVersion: v1
        kind: Config
        clusters: [{name: bench, cluster: {server: "https://127.0.0.1:%d", certificate-authority: "%s"}}]
        users: [{name: bench, user: {token: %s}}]
        contexts: [{name: bench, context: {cluster: bench, user: bench}}]
        current-context: bench
        """.formatted(port, tls.authority(), token));
  }
}
