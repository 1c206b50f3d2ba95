package dev.keelson.images.sample;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.keelson.images.build.Layer;
import dev.keelson.images.build.Machine;
import dev.keelson.images.oci.Scratch;
import dev.keelson.images.oci.WholeFile;
import dev.keelson.images.registry.RegistryStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds the sample images whose programs this machine has, in the storage of a registry. */
public final class SampleImages {
  /** Has the fingerprint of the last complete build. */
  private static final String MADE = "made";

  private final SortedMap<String, Path> programs;
  private final boolean hasIpv6;

  SampleImages(Map<String, Path> programs, boolean hasIpv6) {
    this.programs = new TreeMap<>(programs);
    this.hasIpv6 = hasIpv6;
  }

  /**
   * Builds them, unless neither their programs nor their definitions have changed.
   *
   * @return the Debian packages that the remaining images need
   */
  public static List<String> make(Path storage) throws IOException {
    var samples = ofThisMachine();
    samples.update(new RegistryStorage(storage));
    return samples.missingPackages();
  }

  /** Whether {@link #make} has nothing to do. */
  public static boolean isMade(Path storage) throws IOException {
    return ofThisMachine().isCurrent(new RegistryStorage(storage));
  }

  static SampleImages ofThisMachine() {
    var programs = new HashMap<String, Path>();
    Catalogue.PACKAGES.keySet().forEach(name -> Machine.program(name).ifPresent(path -> programs.put(name, path)));
    return new SampleImages(programs, Files.exists(Path.of("/proc/net/if_inet6")));
  }

  List<String> missingPackages() {
    return Catalogue.PACKAGES.entrySet().stream().filter(entry -> !programs.containsKey(entry.getKey()))
        .map(Map.Entry::getValue).sorted().toList();
  }

  void update(RegistryStorage storage) throws IOException {
    if (isCurrent(storage)) {
      return;
    }
    storage.change(scratch -> {
      if (!isCurrent(storage)) { // another process may have built them meanwhile
        var fingerprint = fingerprint();
        var made = storage.directory().resolve(MADE);
        Files.deleteIfExists(made);
        build(storage, scratch);
        WholeFile.write(made, out -> out.write(fingerprint.getBytes(UTF_8)));
      }
    });
  }

  private void build(RegistryStorage storage, Scratch scratch) throws IOException {
    var built = new HashMap<Catalogue.Part, Layer>();
    for (var sample : new Catalogue(programs, hasIpv6).samples()) {
      if (!sample.parts().stream().allMatch(part -> programs.keySet().containsAll(part.programs()))) {
        continue;
      }
      var layers = new ArrayList<Layer>();
      for (var part : sample.parts()) {
        var layer = built.get(part);
        if (layer == null) {
          layer = part.files().collect().toLayer(scratch);
          built.put(part, layer);
        }
        layers.add(layer);
      }
      var image = sample.settings().build(layers, scratch);
      for (var name : sample.names()) {
        storage.put(name.repository(), name.tag(), image);
      }
    }
  }

  private boolean isCurrent(RegistryStorage storage) throws IOException {
    var made = storage.directory().resolve(MADE);
    return Files.exists(made) && Files.readString(made).equals(fingerprint());
  }

  private String fingerprint() throws IOException {
    var hash = Scratch.sha256();
    for (var resource : Catalogue.DEFINITION) {
      hash.update(Catalogue.bytes(resource));
    }
    for (var program : programs.values()) {
      hash.update(List.of(program, Files.size(program), Files.getLastModifiedTime(program).toMillis()).toString()
          .getBytes(UTF_8));
    }
    hash.update((byte) (hasIpv6 ? 1 : 0));
    return Scratch.hex(hash);
  }
}
