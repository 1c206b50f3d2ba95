package dev.keelson.localcluster.images;

import static java.util.stream.Collectors.joining;

import dev.keelson.base.Causes;
import dev.keelson.base.Product;
import dev.keelson.base.UserError;
import dev.keelson.base.file.AtomicFile;
import dev.keelson.base.file.FileSync;
import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.registry.RegistryStorage;
import dev.keelson.images.sample.SampleImages;
import dev.keelson.localcluster.images.ImageTarget.Mirror;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Loads images into all nodes of a target, and removes them. Nothing changes until every archive has been checked. */
public final class ImageLoader {
  /** Enough for a node that has just started. */
  private static final Duration IMPORT_TIMEOUT = Duration.ofMinutes(3);
  private static final long SLOWEST_BYTES_PER_SECOND = 1 << 20;
  private static final int BUFFER_BYTES = 128 << 10;

  private final ImageTarget target;
  private final Consumer<String> results;
  private final Consumer<String> notes;

  /** Results go to standard output, notes on progress to standard error. */
  public ImageLoader(ImageTarget target, Consumer<String> results, Consumer<String> notes) {
    this.target = target;
    this.results = results;
    this.notes = notes;
  }

  public void load(List<String> files, InputStream standardInput) throws IOException, InterruptedException {
    var archives = new ArchiveFiles(files, standardInput);
    var images = new LinkedHashMap<ImageName, Image>();
    change(scratch -> {
      archives.read(List.of(Product.architecture()), scratch, notes)
          .forEach((name, variants) -> images.put(name, variants.values().iterator().next()));
      install(images);
    });
    var bytes = images.values().stream().flatMap(image -> image.layers().stream()).mapToLong(Blob::size).sum();
    for (var name : images.keySet()) {
      report(name, importTimeout(bytes));
    }
  }

  static Duration importTimeout(long bytes) {
    return IMPORT_TIMEOUT.plusSeconds(bytes / SLOWEST_BYTES_PER_SECOND);
  }

  private void change(RegistryStorage.Change change) throws IOException {
    try {
      target.storage().change(change);
    } catch (AccessDeniedException denied) {
      throw new UserError("cannot use " + denied.getFile() + ": permission denied; run the command as root (sudo)");
    } catch (IOException failed) {
      throw failed instanceof FileSystemException ? failed : new IOException("cannot write the images to "
          + target.storage().directory() + " and the nodes: " + Causes.of(failed) + "; check the free space", failed);
    }
  }

  /** Everything that needs space is written before the first tag or archive changes. */
  private void install(Map<ImageName, Image> images) throws IOException {
    try {
      for (var node : target.nodes()) {
        for (var image : images.entrySet()) {
          stage(node, image.getKey(), image.getValue());
        }
      }
      if (target.mirror() != Mirror.NONE) {
        publish(images);
      }
      for (var node : target.nodes()) {
        for (var name : images.keySet()) {
          AtomicFile.commit(staged(node, name), node.archive(name));
        }
      }
    } finally {
      for (var node : target.nodes()) {
        deleteStaged(node);
      }
    }
  }

  private void stage(NodeImages node, ImageName name, Image image) throws IOException {
    if (image.layers().stream().mapToLong(Blob::size).sum() >= ProgressInputStream.STEP_MIN) {
      notes.accept("copying " + name.familiar() + " to " + node.name());
    }
    Files.createDirectories(node.directory());
    var file = staged(node, name);
    ArchiveWriter.write(Map.of(name, image), new BufferedOutputStream(Files.newOutputStream(file), BUFFER_BYTES));
    FileSync.sync(file); // so that a full disk fails before any archive changes
  }

  /** Agents ignore files whose names begin with a dot. */
  private static Path staged(NodeImages node, ImageName name) {
    return node.directory().resolve("." + node.archive(name).getFileName());
  }

  /** Deletes all staged archives, including those left by a killed load. */
  private static void deleteStaged(NodeImages node) throws IOException {
    if (Files.isDirectory(node.directory())) {
      try (var files = Files.newDirectoryStream(node.directory(), "." + NodeImages.PREFIX + "*")) {
        for (var file : files) {
          Files.delete(file);
        }
      }
    }
  }

  private void publish(Map<ImageName, Image> images) throws IOException {
    var replaced = new ArrayList<Blob>();
    for (var image : images.entrySet()) {
      var repository = target.repository(image.getKey());
      target.storage().manifest(repository, image.getKey().tag()).ifPresent(replaced::add);
      target.storage().put(repository, image.getKey().tag(), image.getValue());
    }
    target.storage().prune(replaced);
  }

  private void report(ImageName name, Duration limit) throws IOException, InterruptedException {
    var running = new ArrayList<NodeImages>();
    var stopped = new ArrayList<NodeImages>();
    for (var node : target.nodes()) {
      (node.awaitImport(name, limit) ? running : stopped).add(node);
    }
    results.accept("loaded " + name.familiar() + (running.isEmpty() ? "" : " into " + names(running))
        + (stopped.isEmpty() ? "" : "; " + names(stopped) + " will import it at the next start"));
    if (target.mirror() == Mirror.NONE) {
      printPullPolicyHint(name, notes);
    }
  }

  static void printPullPolicyHint(ImageName name, Consumer<String> notes) {
    if (name.tag().equals("latest")) {
      notes.accept("note: pods need \"imagePullPolicy: IfNotPresent\" for " + name.familiar()
          + ", because the tag latest is pulled from its registry by default");
    }
  }

  private static String names(List<NodeImages> nodes) {
    return nodes.stream().map(NodeImages::name).collect(joining(", "));
  }

  static UserError notLoaded(ImageName name) {
    return new UserError(name.familiar() + " was not loaded with \"keelson images load\": check its name and tag, and"
        + " remove an image of the whole cluster on a server");
  }

  /** Nodes keep their copies until garbage collection needs the space. */
  public void remove(List<ImageName> names) throws IOException {
    change(_ -> {
      for (var name : names) {
        if (target.nodes().stream().noneMatch(node -> Files.exists(node.archive(name)))) {
          throw notLoaded(name);
        }
      }
      for (var name : names) {
        if (target.mirror() != Mirror.NONE) {
          target.storage().remove(target.repository(name), name.tag());
        }
        for (var node : target.nodes()) {
          Files.deleteIfExists(node.archive(name));
        }
        results.accept("removed " + name.familiar());
      }
    });
    if (target.mirror() == Mirror.DOCKER_REGISTRY) {
      SampleImages.restore(target.storage().directory(), names);
    }
  }
}
