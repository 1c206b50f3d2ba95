package dev.keelson.images.product;

import dev.keelson.base.UserError;
import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.build.Target;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A packaging step that writes the pause image into an installed tree, and the etcd image beside it. */
public final class ProductImages {
  private ProductImages() {}

  public static void main(String[] args) throws IOException {
    try {
      if (args.length < 3 || args.length > 5) {
        throw new UserError("expected the arguments TREE VERSION PAUSE.c [ETCD-ARCHIVE [ARM64-SYSTEM]]");
      }
      var tree = Path.of(args[0]);
      var target = args.length == 5 ? Target.arm64(Path.of(args[4]).toRealPath()) : Target.HOST;
      writePause(target, Path.of(args[2]), tree.resolve("share/images/pause.tar"));
      if (args.length >= 4) {
        writeEtcd(target, tree, args[1], Path.of(args[3]));
      }
    } catch (UserError wrong) {
      System.err.println("images: " + wrong.getMessage());
      System.exit(1);
    }
  }

  static void writePause(Target target, Path source, Path archive) throws IOException {
    try (var scratch = ScratchDirectory.temporary()) {
      ArchiveWriter.write(Map.of(PauseImage.NAME, PauseImage.build(target, source, scratch)), archive);
    }
  }

  static void writeEtcd(Target target, Path tree, String version, Path archive) throws IOException {
    // Debian's versions may contain ~ and +, which tags may not.
    var name = new ImageName("keelson.dev", "etcd", version.replaceAll("[^\\w.-]", "-"));
    try (var scratch = ScratchDirectory.temporary()) {
      var image = new EtcdImage(target, tree, tree.resolve("runtime"), scratch).build(version);
      ArchiveWriter.write(Map.of(name, image), archive);
    }
  }
}
