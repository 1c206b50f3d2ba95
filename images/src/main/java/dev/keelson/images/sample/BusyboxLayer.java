package dev.keelson.images.sample;

import static dev.keelson.images.build.RootDirectory.EXECUTABLE_MODE;
import static dev.keelson.images.build.RootDirectory.FILE_MODE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.RootDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The base of most samples: busybox, a wget that accepts a timeout, and a few accounts. */
final class BusyboxLayer {
  /** Neighbours in busybox's sorted table of commands, which identify the table in the program. */
  private static final String WGET_ENTRY = "\0wget\0which\0";
  private static final String BUSYBOX_ENTRY = "\0busybox\0bzcat\0";
  private static final String WITHOUT_WGET = "/usr/libexec/busybox";

  private BusyboxLayer() {}

  static RootDirectory collect(Path busybox) throws IOException {
    var root = RootDirectory.debian().busybox(busybox)
        .text("/etc/passwd", FILE_MODE, """
            root:x:0:0:root:/root:/bin/sh
            www-data:x:33:33::/var/www:/bin/false
            nobody:x:65534:65534::/:/bin/false
            """)
        .text("/etc/group", FILE_MODE, "root:x:0:\nwww-data:x:33:\nnogroup:x:65534:\n");
    if (!HostPrograms.run(List.of(busybox.toString(), "wget", "--help")).output().contains("-T SEC")) {
      hideBuiltInWget(root, busybox);
      root.text("/bin/wget", EXECUTABLE_MODE, Catalogue.resource("wget"));
    }
    return root;
  }

  /**
   * The shell of Debian's static busybox prefers its built-in commands to the PATH, so it would never run the script
   * /bin/wget. All commands therefore run from a copy of busybox in which "wget" has another name. The command
   * "busybox" is renamed too, so that "busybox wget" still reaches the unchanged /bin/busybox. The new names keep the
   * table sorted.
   */
  private static void hideBuiltInWget(RootDirectory root, Path busybox) throws IOException {
    var program = Files.readString(busybox, ISO_8859_1);
    if (program.contains(WGET_ENTRY)) {
      var renamed = program.replace(WGET_ENTRY, "\0wge_\0which\0").replace(BUSYBOX_ENTRY, "\0busybo_\0bzcat\0");
      root.bytes(WITHOUT_WGET, EXECUTABLE_MODE, renamed.getBytes(ISO_8859_1));
      HostPrograms.run(List.of(busybox.toString(), "--list")).output().lines().filter(name -> !name.equals("busybox"))
          .forEach(name -> root.link("/bin/" + name, "../libexec/busybox"));
    }
  }
}
