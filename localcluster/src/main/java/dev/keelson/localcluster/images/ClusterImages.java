package dev.keelson.localcluster.images;

import dev.keelson.base.Causes;
import dev.keelson.base.Product;
import dev.keelson.base.UserError;
import dev.keelson.base.worker.Wait;
import dev.keelson.images.archive.ArchiveReader;
import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.images.registry.RegistryStorage;
import dev.keelson.localcluster.images.NodeImport.State;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.files.DiskReserve;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.client.files.SharedImage;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Loads images into a whole cluster, through one of its servers. No node is affected until every archive has been
 * checked and uploaded.
 *
 * @param workspace a directory for unpacking archives
 * @param machine the node of this machine, which may have images of its own
 */
public record ClusterImages(
    Transport api, Path workspace, Optional<ImageTarget> machine, Consumer<String> results, Consumer<String> notes) {
  /** The architectures to upload, because a node of any of them may join later. */
  private static final List<String> ARCHITECTURES =
      Stream.of(Product.architecture(), "amd64", "arm64").distinct().toList();
  /** Enough for an agent to reconnect. */
  private static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration POLL_PERIOD = Duration.ofMillis(500);

  public void load(List<String> files, InputStream standardInput) throws IOException, InterruptedException {
    var archives = new ArchiveFiles(files, standardInput);
    var names = new ArrayList<ImageName>();
    var entries = new TreeMap<String, SharedFile>();
    new RegistryStorage(workspace).change(scratch -> {
      scratch.beforeEachWrite(this::requireSpace);
      for (var image : archives.read(ARCHITECTURES, scratch, notes).entrySet()) {
        names.add(image.getKey());
        for (var variant : image.getValue().entrySet()) {
          entries.put(SharedImage.entryName(image.getKey().toString(), variant.getKey()),
              upload(image.getKey(), variant.getValue(), scratch));
        }
      }
    });
    catalog().put(entries);
    for (var name : names) {
      variants(name).stream().filter(variant -> !entries.containsKey(variant.entry().name())).forEach(variant ->
          notes.accept("note: " + variant.architecture() + " nodes keep the earlier " + name.familiar()));
    }
    report(await(names, ImageLoader.importTimeout(entries.values().stream().mapToLong(SharedFile::size).sum())));
  }

  /** Keeps the disk reserve, because the workspace is on the store's disk. */
  private void requireSpace() {
    try {
      DiskReserve.require(workspace, 1);
    } catch (IOException full) {
      throw new UserError("cannot unpack the images: " + full.getMessage(), full);
    }
  }

  private SharedFile upload(ImageName name, Image image, ScratchDirectory scratch) throws IOException {
    var archive = scratch.write(FileClient.CONTENT_TYPE, out -> ArchiveWriter.write(Map.of(name, image), out));
    if (archive.size() >= ProgressInputStream.STEP_MIN) {
      notes.accept("copying " + name.familiar() + " to the servers");
    }
    var file = new SharedFile(archive.sha256(), archive.size());
    try {
      new FileClient(api).upload(archive.file(), file).forEach(warning -> notes.accept("warning: " + warning));
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while copying " + name.familiar(), interrupted);
    } catch (IOException failed) {
      throw new UserError("cannot copy " + name.familiar() + " to the servers: " + Causes.of(failed)
          + "; --local loads it into this machine only", failed);
    }
    Files.delete(archive.file());
    return file;
  }

  private Map<ImageName, List<NodeImport>> await(List<ImageName> names, Duration limit) throws InterruptedException {
    for (var polls = Wait.forever().every(POLL_PERIOD).start(); ; polls.awaitNext()) {
      var imports = imports(names);
      var states = imports.values().stream().flatMap(List::stream).map(NodeImport::state).toList();
      var maxWait = states.contains(State.IMPORTING) ? limit
          : states.contains(State.SILENT) ? RECONNECT_TIMEOUT : Duration.ZERO;
      if (POLL_PERIOD.multipliedBy(polls.failures()).compareTo(maxWait) >= 0) {
        return imports;
      }
    }
  }

  private Map<ImageName, List<NodeImport>> imports(List<ImageName> names) {
    var catalog = catalog().snapshot();
    var nodes = new RestClient(api).list(Node.TYPE, Selection.ALL);
    var imports = new LinkedHashMap<ImageName, List<NodeImport>>();
    names.forEach(name ->
        imports.put(name, nodes.stream().map(node -> NodeImport.of(node, name.toString(), catalog)).toList()));
    return imports;
  }

  private void report(Map<ImageName, List<NodeImport>> imports) {
    var failures = new ArrayList<String>();
    imports.forEach((name, nodes) -> {
      var done = nodes.stream().filter(node -> node.state() == State.IMPORTED).map(NodeImport::node).toList();
      results.accept("loaded " + name.familiar() + (done.isEmpty() ? "" : " into " + String.join(", ", done)));
      for (var node : nodes) {
        switch (node.state()) {
          case IMPORTED -> { }
          case FAILED, IMPORTING -> failures.add(node.describe(name.familiar()));
          case SILENT, DOWN, OTHER_ARCHITECTURE -> notes.accept("note: " + node.describe(name.familiar()));
        }
      }
      ImageLoader.printPullPolicyHint(name, notes);
    });
    if (!failures.isEmpty()) {
      throw new UserError(String.join("; ", failures) + ": see \"journalctl -u keelson-agent\" there, and load the"
          + " image again");
    }
  }

  /** Prints the images of the cluster and of this machine, with a note for each node that lacks one. */
  public void list() throws IOException {
    var names = SharedImage.in(catalog().snapshot()).stream().flatMap(image -> ImageName.parse(image.name()).stream())
        .distinct().toList();
    List<String> own = machine.isPresent() ? ImageList.of(machine.get()) : List.of();
    ImageList.sorted(Stream.concat(own.stream(), names.stream().map(ImageName::familiar))).forEach(results);
    // The report of a node that is down does not say which images it has.
    imports(names).forEach((name, nodes) -> nodes.stream()
        .filter(node -> node.state() != State.IMPORTED && node.state() != State.DOWN)
        .forEach(node -> notes.accept("note: " + node.describe(name.familiar()))));
  }

  /** Removes images for all architectures, including copies that were loaded into this machine only. */
  public void remove(List<ImageName> names) throws IOException {
    var entries = new ArrayList<String>();
    for (var name : names) {
      var variants = variants(name);
      if (variants.isEmpty() && ownArchive(name).isEmpty()) {
        throw ImageLoader.notLoaded(name);
      }
      variants.forEach(variant -> entries.add(variant.entry().name()));
    }
    catalog().remove(entries);
    for (var name : names) {
      var own = ownArchive(name);
      if (own.isPresent()) {
        Files.delete(own.get());
      }
      results.accept("removed " + name.familiar());
    }
  }

  /** Downloads the named images that the cluster has, for this machine's architecture if possible. */
  public Map<ImageName, Image> fetch(List<ImageName> names, ScratchDirectory scratch) throws IOException,
      InterruptedException {
    var images = new LinkedHashMap<ImageName, Image>();
    for (var name : names) {
      var variants = variants(name);
      var chosen = variants.stream().filter(variant -> variant.architecture().equals(Product.architecture()))
          .findFirst().or(() -> variants.stream().findFirst());
      if (chosen.isPresent()) {
        var archive = scratch.file("download");
        new FileClient(api).download(chosen.get().entry().file(), archive);
        try (var in = Files.newInputStream(archive)) {
          ArchiveReader.read(name.familiar(), in, scratch, ARCHITECTURES).getOrDefault(name, Map.of()).values()
              .forEach(image -> images.put(name, image));
        }
      }
    }
    return images;
  }

  private Optional<Path> ownArchive(ImageName name) {
    return machine.map(target -> target.nodes().getFirst().archive(name)).filter(Files::exists);
  }

  private List<SharedImage> variants(ImageName name) {
    return SharedImage.in(catalog().snapshot()).stream().filter(image -> image.name().equals(name.toString())).toList();
  }

  private FileCatalog catalog() {
    return new FileCatalog(new RestClient(api));
  }
}
