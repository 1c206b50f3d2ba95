package dev.keelson.images.product;

import dev.keelson.base.UserError;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.ImageSettings;
import dev.keelson.images.build.Licences;
import dev.keelson.images.build.RootDirectory;
import dev.keelson.images.build.Target;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The image of the process that holds a pod's namespaces. */
public final class PauseImage {
  /** The default of the agent's --pause-image. */
  public static final ImageName NAME = ImageName.of("registry.k8s.io/pause:3.10");

  private PauseImage() {}

  static Image build(Target target, Path source, ScratchDirectory scratch) throws IOException {
    var root = new RootDirectory().copy("/pause", compile(target, source, scratch.file("pause")));
    var cLibrary = Path.of(HostPrograms.run(List.of(target.compiler(), "-print-file-name=libc.a")).output().strip());
    if (!cLibrary.isAbsolute() || !Licences.add(root, List.of(cLibrary))) {
      System.err.println("warning: the pause image has no licence notice for the C library, because dpkg finds no"
          + " package for it");
    }
    return new ImageSettings().platform(target).user("65535:65535").entrypoint("/pause").workdir("/")
        .build(List.of(root.toLayer(scratch)), scratch);
  }

  static Path compile(Target target, Path source, Path program) throws IOException {
    var cc = target.compiler();
    if (HostPrograms.program(cc).isEmpty()) {
      throw new UserError("the pause image needs a C compiler: install the packages gcc and libc6-dev");
    }
    var compiled = HostPrograms.run(List.of(cc, "-std=c11", "-Os", "-s", "-static", "-Wall", "-Wextra", "-Wpedantic",
        "-Werror", "-Wl,--gc-sections,--build-id=none", "-o", program.toString(), source.toString()));
    if (compiled.status() != 0) {
      throw new UserError(cc + " failed to compile " + source + " (" + compiled.output().strip().replace('\n', ' ')
          + "): check that the static C library of the package libc6-dev is installed");
    }
    return program;
  }
}
