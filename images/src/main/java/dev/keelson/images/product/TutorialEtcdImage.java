package dev.keelson.images.product;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.build.Target;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds a substitute for the etcd 3.3 image of tutorials from Keelson's store. Its etcdctl uses the v2 API. */
public final class TutorialEtcdImage {
  public static final ImageName NAME = ImageName.of("quay.io/coreos/etcd:v3.3");

  private TutorialEtcdImage() {}

  /** Builds the image from an installed Keelson or a built checkout, and the Java that runs it. */
  public static Image build(Path tree, Path javaHome, ScratchDirectory scratch) throws IOException {
    var tools = RootDirectory.debian();
    for (var name : List.of("curl", "jq")) {
      var program = HostPrograms.program(name);
      if (program.isPresent()) { // otherwise apk says that it is missing
        tools.program("/usr/bin/" + name, program.get());
      }
    }
    try (var apk = requireNonNull(TutorialEtcdImage.class.getResourceAsStream("apk"))) {
      tools.text("/sbin/apk", RootDirectory.EXECUTABLE_MODE, new String(apk.readAllBytes(), UTF_8));
    }
    var layers = new ArrayList<>(new EtcdImage(Target.HOST, tree, javaHome, scratch).layers(false));
    layers.add(tools.toLayer(scratch));
    return EtcdImage.settings().env("ETCDCTL_API=2")
        .label("org.opencontainers.image.description", "A stand-in: Keelson's store instead of etcd")
        .build(layers, scratch);
  }
}
