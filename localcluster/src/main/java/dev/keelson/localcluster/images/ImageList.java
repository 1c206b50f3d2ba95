package dev.keelson.localcluster.images;

import dev.keelson.images.oci.ImageName;
import dev.keelson.images.registry.RegistryStorage;
import dev.keelson.images.sample.SampleImages;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists the images that nodes can use offline, sorted so that 1.9 comes before 1.14. */
public final class ImageList {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");
  private static final Comparator<String> BY_VERSION = Comparator.comparing(name ->
      NUMBER.matcher(name).replaceAll(number -> "0".repeat(18 - number.group().length()) + number.group()));

  private ImageList() {}

  public static List<String> of(ImageTarget target) throws IOException {
    return switch (target.mirror()) {
      case DOCKER_REGISTRY -> of(target.storage());
      case BUILT_IN -> sorted(Stream.concat(SampleImages.names().stream(),
          target.storage().names().stream().flatMap(name -> ImageName.parse(name).stream())).map(ImageName::familiar));
      case NONE -> sorted(target.nodes().getFirst().imported().stream().map(ImageName::familiar));
    };
  }

  /** Lists the storage of a docker-registry, which offers each image under the name of every registry. */
  public static List<String> of(RegistryStorage storage) throws IOException {
    return sorted(storage.names().stream().map(name -> name.replaceFirst("^library/", "")));
  }

  public static List<String> ofSamples() {
    return sorted(SampleImages.names().stream().map(ImageName::familiar));
  }

  static List<String> sorted(Stream<String> names) {
    return names.distinct().sorted(BY_VERSION).toList();
  }
}
