package dev.keelson.setup.packages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.upgrade.PackageKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PackageFileTest {
  private static final String BUILDERS = """
      umask 022
      home=root/usr/lib/keelson
      mkdir -p $home/bin $home/lib $home/runtime/bin root/DEBIAN
      seq 20000 >$home/lib/keelson-base-1.0.jar
      touch $home/install.sh $home/bin/etcd $home/bin/keelson
      printf '\\177ELF..............\\267\\000' >$home/runtime/bin/java
      archive() { mv $home $1; tar -czf package $1; }
      deb() {
        printf 'Package: %s\\nVersion: 2.0\\nArchitecture: %s\\n' $1 $2 >root/DEBIAN/control
        dpkg-deb -Z$3 --build root package
      }
      damage() { printf XXXX | dd of=package bs=1 seek=3000 conv=notrunc; }
      """;

  private final Path directory;

  PackageFileTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private Path build(String commands) throws IOException, InterruptedException {
    assumeTrue(!commands.startsWith("deb") || Files.exists(Path.of("/usr/bin/dpkg-deb")), "needs dpkg");
    var shell = new ProcessBuilder("sh", "-euc", BUILDERS + commands).directory(directory.toFile())
        .redirectErrorStream(true).start();
    var output = new String(shell.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, shell.waitFor(), output);
    return directory.resolve("package");
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      deb keelson arm64 gzip,      DEB,     2.0
      deb keelson arm64 xz,        DEB,     2.0
      deb keelson arm64 none,      DEB,     2.0
      archive ./keelson_3.0_arm64, ARCHIVE, 3.0
      archive renamed,             ARCHIVE, 1.0
      archive keelson_3.0~SNAPSHOT_arm64, ARCHIVE, 3.0~SNAPSHOT
      mv $home/lib/*.jar $home/lib/keelson-base-1.0-SNAPSHOT.jar; archive renamed, ARCHIVE, 1.0~SNAPSHOT
      """)
  void a_package_is_identified_by_its_content(String commands, PackageKind kind, String version) throws Exception {
    var file = build(commands);
    assertEquals(new PackageFile(file, kind, version, "arm64",
            new SharedFile(Sha256.hex(Files.readAllBytes(file)), Files.size(file))),
        PackageFile.read(file));
  }

  @ParameterizedTest
  @CsvSource(textBlock = """
      true,                                              does not exist
      touch package,                                     neither a .deb nor a .tar.gz
      deb other arm64 gzip,                              is not a package of Keelson
      rm $home/install.sh; archive keelson,              is not a package of Keelson
      deb keelson-etcd arm64 gzip,                       has only the store
      rm $home/bin/keelson; archive renamed,             has only the store
      deb keelson amd64 gzip,                            its Java runtime is for arm64
      deb keelson arm64 gzip; damage,                    is damaged
      deb keelson arm64 xz; damage,                      is damaged
      deb keelson arm64 gzip; truncate -s -4 package,    is damaged
      deb keelson arm64 none; truncate -s 50000 package, is damaged
      deb keelson arm64 gzip; truncate -s 72 package,    is damaged
      archive keelson; damage,                           is damaged
      archive keelson; truncate -s -4 package,           is damaged
      """)
  void anything_else_is_refused(String commands, String reason) throws Exception {
    var file = build(commands);
    var message = String.valueOf(assertThrows(UserError.class, () -> PackageFile.read(file)).getMessage());
    assertTrue(message.contains(reason), message);
  }
}
