package dev.keelson.images.build;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/** Builds small images, and looks into layers. */
public final class TestImages {
  /** An entry of a layer; the content of a link is its target. */
  public record File(int mode, String content) {}

  private TestImages() {}

  /** Has a layer that all these images share, and one with the text. */
  public static Image withText(String text, ScratchDirectory scratch) throws IOException {
    var own = new RootDirectory().text("/text", RootDirectory.FILE_MODE, text);
    return new ImageSettings().build(List.of(RootDirectory.debian().toLayer(scratch), own.toLayer(scratch)), scratch);
  }

  /** In the order of the layers and their entries; a later layer wins. */
  public static Map<String, File> files(List<Blob> layers) throws IOException {
    var files = new LinkedHashMap<String, File>();
    for (var layer : layers) {
      try (var tar = new TarArchiveInputStream(new GZIPInputStream(Files.newInputStream(layer.file())), "UTF-8")) {
        for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
          files.put(entry.getName(), new File(entry.getMode(),
              entry.isSymbolicLink() ? entry.getLinkName() : new String(tar.readAllBytes(), ISO_8859_1)));
        }
      }
    }
    return files;
  }
}
