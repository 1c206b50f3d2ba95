package dev.keelson.bench.peer;

import dev.keelson.bench.wire.TlsFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Creates P-256 keys and certificates with openssl. */
final class Certificates {
  private Certificates() {}

  static TlsFiles create(Path directory) throws IOException, InterruptedException {
    var files = new TlsFiles(directory.resolve("ca.crt"), directory.resolve("tls.crt"), directory.resolve("tls.key"));
    var authorityKey = directory.resolve("ca.key");
    issue(files.authority(), authorityKey, "-subj", "/CN=bench-ca");
    issue(files.certificate(), files.key(), "-subj", "/CN=bench", "-CA", files.authority().toString(),
        "-CAkey", authorityKey.toString(), "-addext", "basicConstraints=CA:FALSE",
        "-addext", "extendedKeyUsage=serverAuth,clientAuth", "-addext", "subjectAltName=DNS:localhost,IP:127.0.0.1");
    return files;
  }

  private static void issue(Path certificate, Path key, String... more) throws IOException, InterruptedException {
    var command = Stream.of("openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc",
        "-days", "2", "-out", certificate.toString(), "-keyout", key.toString());
    Programs.run(Stream.concat(command, Stream.of(more)).toList());
  }
}
