package dev.keelson.localcluster.images;

import dev.keelson.base.UserError;
import dev.keelson.images.archive.ArchiveReader;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.images.product.TutorialEtcdImage;
import dev.keelson.images.sample.SampleImages;
import dev.keelson.localcluster.LocalCluster;
import dev.keelson.localcluster.images.ImageTarget.Mirror;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Collects images for an archive: those that were loaded or pushed, and otherwise samples. It pulls nothing. */
public final class ImageSaver {
  private ImageSaver() {}

  public static Map<ImageName, Image> collect(
      List<ImageName> names, Optional<ImageTarget> target, ScratchDirectory scratch, Consumer<String> notes)
      throws IOException {
    var images = new LinkedHashMap<ImageName, Image>();
    for (var name : names) {
      Optional<Image> image = target.isPresent() ? find(name, target.get(), scratch) : Optional.empty();
      if (image.isEmpty()) {
        image = Optional.of(sample(name, scratch).orElseThrow(() -> new UserError(name.familiar()
            + " is neither a loaded image nor a sample: \"keelson images\" lists what can be saved")));
        notes.accept("note: " + name.familiar() + " is a sample made of this machine's programs, not the real image");
      }
      images.put(name, image.get());
    }
    return images;
  }

  /** The etcd image is too large to build for every cluster, so it is in no registry. */
  private static Optional<Image> sample(ImageName name, ScratchDirectory scratch) throws IOException {
    return name.equals(TutorialEtcdImage.NAME)
        ? Optional.of(TutorialEtcdImage.build(LocalCluster.home(), Path.of(System.getProperty("java.home")), scratch))
        : SampleImages.build(name, scratch);
  }

  private static Optional<Image> find(ImageName name, ImageTarget target, ScratchDirectory scratch) throws IOException {
    if (target.mirror() != Mirror.NONE) {
      return target.storage().image(target.repository(name), name.tag());
    }
    var archive = target.nodes().getFirst().archive(name);
    if (!Files.exists(archive)) {
      return Optional.empty();
    }
    try (var in = Files.newInputStream(archive)) {
      return Optional.ofNullable(ArchiveReader.read(archive.toString(), in, scratch).get(name));
    }
  }
}
