package dev.keelson.localcluster.images;

import dev.keelson.base.UserError;
import dev.keelson.images.archive.ArchiveReader;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Reads the image archives of a command line. The constructor checks that all of them exist. */
record ArchiveFiles(List<String> files, InputStream standardInput) {
  private static final String STANDARD_INPUT = "-";

  ArchiveFiles {
    if (files.indexOf(STANDARD_INPUT) != files.lastIndexOf(STANDARD_INPUT)) {
      throw new UserError("standard input can be read only once: give - once");
    }
    files.stream().filter(file -> !file.equals(STANDARD_INPUT)).forEach(ArchiveFiles::checkFile);
  }

  private static void checkFile(String file) {
    if (Files.isDirectory(Path.of(file))) {
      throw new UserError(file + " is a directory: name an archive, or load an OCI layout with \"tar -c -C " + file
          + " . | keelson images load -\"");
    }
    if (Files.notExists(Path.of(file))) {
      throw new UserError(file + " does not exist: name an archive, such as that of \"docker save -o FILE NAME\"");
    }
  }

  /** Returns the images by name and architecture. An image in a later archive replaces an earlier one. */
  Map<ImageName, Map<String, Image>> read(List<String> architectures, ScratchDirectory scratch, Consumer<String> notes)
      throws IOException {
    var images = new LinkedHashMap<ImageName, Map<String, Image>>();
    for (var file : files) {
      boolean piped = file.equals(STANDARD_INPUT);
      var source = piped ? "standard input" : file;
      try (var in = piped ? standardInput : Files.newInputStream(Path.of(file))) {
        var progress = new ProgressInputStream(in, source, piped ? 0 : Files.size(Path.of(file)), notes);
        ArchiveReader.read(source, progress, scratch, architectures)
            .forEach((name, variants) -> images.computeIfAbsent(name, _ -> new TreeMap<>()).putAll(variants));
      }
    }
    return images;
  }
}
