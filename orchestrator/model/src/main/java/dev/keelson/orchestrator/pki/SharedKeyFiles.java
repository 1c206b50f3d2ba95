package dev.keelson.orchestrator.pki;

import dev.keelson.gotext.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The files of a certificate directory that a joining server receives, as PEM texts by relative path. */
public final class SharedKeyFiles {
  /** Each key precedes its certificate, because a certificate without its key prevents a start. */
  private static final List<String> NAMES = List.of("sa.key", "sa.pub", "front-proxy-ca.key", "front-proxy-ca.crt",
      "etcd/ca.key", "etcd/ca.crt", "ca.key", "ca.crt");

  private SharedKeyFiles() {}

  /** The keys that a server uses, whether they are in its directory or named by flags. It must have a signer. */
  public static Map<String, String> export(Path directory, ClusterKeys keys) throws IOException {
    var files = new HashMap<String, String>();
    put(files, "ca", keys.signer().orElseThrow());
    files.put("sa.key", Keys.pem(keys.tokens().signing()));
    files.put("sa.pub", keys.tokens().verifying().stream().map(Keys::pem).collect(Collectors.joining()));
    for (var name : List.of("front-proxy-ca", "etcd/ca")) {
      var certificate = directory.resolve(name + ".crt");
      var key = directory.resolve(name + ".key");
      if (Files.exists(certificate) && Files.exists(key)) {
        put(files, name, Identity.read(certificate, key));
      }
    }
    return files;
  }

  private static void put(Map<String, String> files, String name, Identity authority) {
    files.put(name + ".key", Keys.pem(authority.key()));
    files.put(name + ".crt", Certificates.pem(authority.chain()));
  }

  /** Writes the files that differ. Names that {@link #export} does not use are ignored. */
  public static void install(Path directory, Map<String, String> files) throws IOException {
    try (var _ = DirectoryLock.take(directory); var _ = DirectoryLock.take(directory.resolve("etcd"))) {
      for (var name : NAMES) {
        var text = files.get(name);
        var file = directory.resolve(name);
        if (text == null || text.equals(TextFile.textIfExists(file))) {
          continue;
        }
        if (name.endsWith(".key")) {
          WholeFile.writeSecret(file, text);
        } else {
          WholeFile.writePublic(file, text);
        }
      }
    }
  }
}
