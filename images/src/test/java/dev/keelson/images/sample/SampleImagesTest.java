package dev.keelson.images.sample;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.images.build.TestImages;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.images.registry.RegistryStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scripts stand in for Debian's programs. PodsIT runs the real images. */
final class SampleImagesTest {
  private final Map<String, Path> programs = new HashMap<>();

  @TempDir
  private Path directory;
  private RegistryStorage storage;

  @BeforeEach
  void installBusybox() throws IOException {
    storage = new RegistryStorage(directory.resolve("storage"));
    install("busybox", "printf 'sh\\nwget\\n'");
  }

  private void install(String program, String script) throws IOException {
    var file = Files.writeString(directory.resolve(program), "#!/bin/sh\n" + script + "\n");
    programs.put(program, Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------")));
  }

  private void make() throws IOException {
    new SampleImages(programs, true).update(storage);
  }

  private String file(String repository, String tag, String path) throws IOException {
    return requireNonNull(TestImages.files(storage.image(repository, tag).orElseThrow().layers()).get(path)).content();
  }

  @Test
  void only_images_whose_programs_exist_are_built() throws IOException {
    make();
    assertEquals(List.of("library/alpine", "library/busybox"),
        storage.names().stream().map(name -> name.replaceFirst(":.*", "")).distinct().sorted().toList());
    assertEquals("busybox", file("library/busybox", "1.36", "usr/bin/sh"));
    assertTrue(file("library/busybox", "1.36", "usr/bin/wget").contains("--timeout"));

    var samples = new SampleImages(programs, true);
    assertEquals(List.of("bash", "catatonit", "curl", "docker-registry", "nginx-light", "perl-base", "redis-server",
        "redis-tools"), samples.packagesLacking(Catalogue.PACKAGES.keySet()));
    var refusal = assertThrows(UserError.class,
        () -> samples.image(ImageName.of("redis"), ScratchDirectory.at(directory.resolve("scratch"))));
    assertTrue(requireNonNull(refusal.getMessage()).contains("install redis-server redis-tools"));
  }

  @Test
  void a_program_that_is_installed_later_adds_its_images() throws IOException {
    make();
    install("nginx", "");
    install("bash", "");
    make();
    assertTrue(file("library/nginx", "1.15.3-alpine", "etc/nginx/conf.d/default.conf").contains("listen [::]:80;"));
    assertTrue(storage.names().contains("library/nginx:1.16.0"), "the image of helm create");
    assertTrue(file("google-samples/kubernetes-bootcamp", "v2", "etc/nginx/conf.d/default.conf").contains("v=2\\n'"));
  }

  @Test
  void nothing_is_built_until_a_program_changes() throws IOException {
    make();
    var before = file("library/busybox", "latest", "usr/bin/busybox");
    storage.remove("library/alpine", "3");
    make();
    assertFalse(storage.names().contains("library/alpine:3"));

    install("busybox", "echo sh");
    make();
    assertTrue(storage.names().contains("library/alpine:3"));
    assertNotEquals(before, file("library/busybox", "latest", "usr/bin/busybox"));
  }

  @Test
  void a_build_that_stopped_half_way_is_completed() throws IOException {
    var obstacle = storage.directory().resolve("docker/registry/v2/repositories/library/alpine");
    Files.createDirectories(obstacle.getParent());
    Files.createFile(obstacle);
    assertThrows(IOException.class, this::make);
    assertTrue(storage.names().contains("library/busybox:latest"));

    Files.delete(obstacle);
    Files.createFile(Files.createDirectories(storage.directory().resolve("scratch")).resolve("left by a kill"));
    make();
    assertTrue(storage.names().contains("library/alpine:3"));
    assertFalse(Files.exists(storage.directory().resolve("scratch")));
  }
}
