package dev.keelson.images.sample;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.Layer;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.images.registry.RegistryStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Builds the sample images whose programs this machine has, in the storage of a registry. */
public final class SampleImages {
  /** The file that holds the fingerprint of the last complete build. */
  private static final String FINGERPRINT_FILE = "made";

  private final SortedMap<String, Path> programs;
  private final boolean hasIpv6;

  SampleImages(Map<String, Path> programs, boolean hasIpv6) {
    this.programs = new TreeMap<>(programs);
    this.hasIpv6 = hasIpv6;
  }

  /**
   * Builds the images, unless neither their programs nor their definitions have changed.
   *
   * @return the Debian packages that the remaining images need
   */
  public static List<String> buildAll(Path storage) throws IOException {
    forThisMachine().update(new RegistryStorage(storage));
    return missingPackages();
  }

  /** Whether {@link #buildAll} has nothing to do. */
  public static boolean isBuilt(Path storage) throws IOException {
    return forThisMachine().isCurrent(new RegistryStorage(storage));
  }

  /** The images that this machine can build. */
  public static List<ImageName> names() {
    return forThisMachine().available().stream().flatMap(sample -> sample.names().stream()).toList();
  }

  /** The Debian packages that the other images need. */
  public static List<String> missingPackages() {
    return forThisMachine().packagesLacking(Catalogue.PACKAGES.keySet());
  }

  /** Builds one image; empty if no sample has this name. */
  public static Optional<Image> build(ImageName name, ScratchDirectory scratch) throws IOException {
    return forThisMachine().image(name, scratch);
  }

  /** Rebuilds the samples that the removed images had replaced. */
  public static void restore(Path directory, Collection<ImageName> removed) throws IOException {
    var storage = new RegistryStorage(directory);
    storage.change(scratch -> forThisMachine().put(storage, scratch, sample -> removed.stream()
        .anyMatch(name -> name.repository().equals(sample.repository()) && name.tag().equals(sample.tag()))));
  }

  static SampleImages forThisMachine() {
    var programs = new HashMap<String, Path>();
    Catalogue.PACKAGES.keySet().forEach(name -> HostPrograms.program(name).ifPresent(path -> programs.put(name, path)));
    return new SampleImages(programs, Files.exists(Path.of("/proc/net/if_inet6")));
  }

  void update(RegistryStorage storage) throws IOException {
    if (isCurrent(storage)) {
      return;
    }
    storage.change(scratch -> {
      if (!isCurrent(storage)) { // another process may have built them meanwhile
        var fingerprint = fingerprint();
        var fingerprintFile = storage.directory().resolve(FINGERPRINT_FILE);
        Files.deleteIfExists(fingerprintFile);
        put(storage, scratch, _ -> true);
        AtomicFile.at(fingerprintFile).withHiddenTempName().write(fingerprint);
      }
    });
  }

  private void put(RegistryStorage storage, ScratchDirectory scratch, Predicate<ImageName> wanted) throws IOException {
    var built = new HashMap<Catalogue.LayerSpec, Layer>();
    for (var sample : available()) {
      var names = sample.names().stream().filter(wanted).toList();
      if (!names.isEmpty()) {
        var image = image(sample, built, scratch);
        for (var name : names) {
          storage.put(name.repository(), name.tag(), image);
        }
      }
    }
  }

  Optional<Image> image(ImageName name, ScratchDirectory scratch) throws IOException {
    for (var sample : new Catalogue(programs, hasIpv6).samples()) {
      if (sample.names().contains(name)) {
        if (!missingPackages(sample).isEmpty()) {
          throw new UserError("the sample image " + name.familiar() + " needs programs that are not installed: run"
              + " \"sudo apt-get install " + String.join(" ", missingPackages(sample)) + "\"");
        }
        return Optional.of(image(sample, new HashMap<>(), scratch));
      }
    }
    return Optional.empty();
  }

  private static Image image(Catalogue.Sample sample, Map<Catalogue.LayerSpec, Layer> built, ScratchDirectory scratch)
      throws IOException {
    var layers = new ArrayList<Layer>();
    for (var part : sample.parts()) {
      var layer = built.get(part);
      if (layer == null) {
        layer = part.files().collect().toLayer(scratch);
        built.put(part, layer);
      }
      layers.add(layer);
    }
    return sample.settings().label("dev.keelson.stand-in", "true")
        .label("org.opencontainers.image.description", "Keelson's stand-in for tutorials, not the original image")
        .build(layers, scratch);
  }

  private List<Catalogue.Sample> available() {
    return new Catalogue(programs, hasIpv6).samples().stream().filter(sample -> missingPackages(sample).isEmpty())
        .toList();
  }

  private List<String> missingPackages(Catalogue.Sample sample) {
    return packagesLacking(sample.parts().stream().flatMap(part -> part.programs().stream()).toList());
  }

  List<String> packagesLacking(Collection<String> needed) {
    return Catalogue.PACKAGES.entrySet().stream()
        .filter(entry -> needed.contains(entry.getKey()) && !programs.containsKey(entry.getKey()))
        .map(Map.Entry::getValue).sorted().toList();
  }

  private boolean isCurrent(RegistryStorage storage) throws IOException {
    var fingerprintFile = storage.directory().resolve(FINGERPRINT_FILE);
    return Files.exists(fingerprintFile) && Files.readString(fingerprintFile).equals(fingerprint());
  }

  private String fingerprint() throws IOException {
    var hash = Sha256.newDigest();
    for (var resource : Catalogue.DEFINING_RESOURCES) {
      hash.update(Catalogue.bytes(resource));
    }
    for (var program : programs.values()) {
      hash.update(List.of(program, Files.size(program), Files.getLastModifiedTime(program).toMillis()).toString()
          .getBytes(UTF_8));
    }
    hash.update((byte) (hasIpv6 ? 1 : 0));
    return Sha256.hex(hash);
  }
}
