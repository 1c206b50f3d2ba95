package dev.keelson.images.build;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Copies the licence notices of the Debian packages that own files of an image. */
public final class Licences {
  /** A line of dpkg-query: "package:architecture: /path". */
  private static final Pattern OWNER = Pattern.compile("(?m)^([a-z0-9][a-z0-9+.-]*)(?::[a-z0-9]+)?: /");
  private static final Path TEXTS = Path.of("/usr/share/common-licenses");

  private Licences() {}

  /**
   * Adds each package's copyright file, the licence texts that those refer to, and a list of the packages with the
   * versions of their sources.
   *
   * @return false if this machine has no dpkg, or no package owns any of the files
   */
  public static boolean add(RootDirectory root, Collection<Path> files) throws IOException {
    var system = root.system();
    var packages = HostPrograms.program("dpkg-query").isPresent() ? owners(system, files) : List.<String>of();
    if (packages.isEmpty()) {
      return false;
    }
    var notices = packages.stream().map(name -> Path.of("/usr/share/doc", name, "copyright"));
    root.copyInPlace(notices.filter(notice -> Files.exists(system.file(notice.toString()))).toList());
    if (Files.isDirectory(system.file(TEXTS.toString()))) {
      root.copyInPlace(List.of(TEXTS));
    }
    var query = new ArrayList<>(List.of("dpkg-query", adminDirFlag(system), "--show",
        "--showformat=${Package} ${Version}, built from ${source:Package} ${source:Version}\\n"));
    query.addAll(packages);
    root.text("/usr/share/doc/packages.txt", RootDirectory.FILE_MODE, HostPrograms.run(query).output());
    return true;
  }

  private static String adminDirFlag(Target system) {
    return "--admindir=" + system.file("/var/lib/dpkg");
  }

  private static List<String> owners(Target system, Collection<Path> files) throws IOException {
    var query = new ArrayList<>(List.of("dpkg-query", adminDirFlag(system), "--search"));
    for (var file : files) {
      // dpkg knows a file by the path in its package, with or without /usr.
      var path = system.pathOf(file.toRealPath());
      query.addAll(List.of(path, path.replaceFirst("^/usr/", "/")));
    }
    var packages = new TreeSet<String>();
    OWNER.matcher(HostPrograms.run(query).output()).results().forEach(line -> packages.add(line.group(1)));
    return List.copyOf(packages);
  }
}
