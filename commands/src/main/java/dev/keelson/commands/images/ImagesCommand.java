package dev.keelson.commands.images;

import dev.keelson.base.UserError;
import dev.keelson.images.archive.ArchiveWriter;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import dev.keelson.images.registry.RegistryStorage;
import dev.keelson.images.sample.SampleImages;
import dev.keelson.localcluster.DirectoryOption;
import dev.keelson.localcluster.images.ClusterImages;
import dev.keelson.localcluster.images.ImageList;
import dev.keelson.localcluster.images.ImageLoader;
import dev.keelson.localcluster.images.ImageSaver;
import dev.keelson.localcluster.images.ImageTarget;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code keelson images} and its subcommands. */
@Command(
    name = "images",
    mixinStandardHelpOptions = true,
    description = "Lists and loads images, so that pods can use them without a registry.",
    footer = {
        "",
        "Acts on the local cluster of \"keelson up\", on the whole cluster if this machine is a server, or else on"
            + " this machine's node.",
        "",
        "Example: docker save myapp:dev | sudo keelson images load -"
    })
public final class ImagesCommand implements Callable<Integer> {
  @Mixin
  private DirectoryOption directory = new DirectoryOption();

  /** Used by {@code ./dev images}, which needs no cluster. */
  @Option(names = "--storage", paramLabel = "DIRECTORY", hidden = true,
      description = "Build the sample images in this storage of a docker-registry, and list its images.")
  private @Nullable Path storage;

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (storage == null) {
      list(directory);
    } else {
      printMissingPackages(SampleImages.buildAll(storage));
      ImageList.of(new RegistryStorage(storage)).forEach(System.out::println);
    }
    return 0;
  }

  @Command(name = "list", aliases = "ls", mixinStandardHelpOptions = true,
      description = "Lists the images that are available to nodes offline (the default command).")
  void list(@Mixin DirectoryOption own) throws IOException, InterruptedException {
    if (OwnServer.run(chosen(own), ClusterImages::list)) {
      return;
    }
    var target = Targets.find(chosen(own));
    if (target.isEmpty()) {
      System.err.println("note: there are no nodes yet; \"sudo keelson up\" will offer these sample images");
    }
    (target.isPresent() ? ImageList.of(target.get()) : ImageList.ofSamples()).forEach(System.out::println);
    if (target.isEmpty() || target.get().mirror() != ImageTarget.Mirror.NONE) {
      printMissingPackages(SampleImages.missingPackages());
    }
  }

  @Command(name = "load", mixinStandardHelpOptions = true,
      description = "Loads images from archives into every node, replacing images with the same name and tag.")
  void load(@Mixin DirectoryOption own,
      @Option(names = "--local", description = "On a server, load the images into this machine's node only.")
      boolean local,
      @Parameters(paramLabel = "FILE", arity = "1..*",
          description = "OCI archive or output of \"docker save\", optionally compressed; - for standard input.")
      List<String> files) throws IOException, InterruptedException {
    if (local || !OwnServer.run(chosen(own), cluster -> cluster.load(files, System.in))) {
      loader(own).load(files, System.in);
    }
  }

  @Command(name = "remove", aliases = "rm", mixinStandardHelpOptions = true,
      description = "Removes loaded images. Running pods are not affected.")
  void remove(@Mixin DirectoryOption own,
      @Parameters(paramLabel = "NAME", arity = "1..*", description = "Name and tag of a loaded image.")
      List<String> names) throws IOException, InterruptedException {
    if (!OwnServer.run(chosen(own), cluster -> cluster.remove(parse(names)))) {
      loader(own).remove(parse(names));
    }
  }

  @Command(name = "save", mixinStandardHelpOptions = true,
      customSynopsis = "keelson images save [--dir=DIRECTORY] NAME... FILE",
      description = "Writes loaded or sample images to an archive, for machines without a network.")
  void save(@Mixin DirectoryOption own,
      @Parameters(paramLabel = "NAME... FILE", arity = "1..*", hideParamSyntax = true,
          description = "Names of the images, then a file that ends in .tar, or - for standard output.")
      List<String> words) throws IOException, InterruptedException {
    var file = words.getLast();
    if (words.size() < 2 || !(file.endsWith(".tar") || file.equals("-"))) {
      throw new UserError("expected the names of images and then a file that ends in .tar, as in \"keelson images save"
          + " nginx busybox images.tar\"");
    }
    if (!Files.isDirectory(Path.of(file).toAbsolutePath().resolveSibling("."))) {
      throw new UserError("the directory of " + file + " does not exist: create it, or correct the path");
    }
    var names = parse(words.subList(0, words.size() - 1));
    try (var scratch = ScratchDirectory.temporary()) {
      var images = new HashMap<ImageName, Image>();
      var _ = OwnServer.run(chosen(own), cluster -> images.putAll(cluster.fetch(names, scratch)));
      images.putAll(ImageSaver.collect(names.stream().filter(name -> !images.containsKey(name)).toList(),
          Targets.find(chosen(own)), scratch, System.err::println));
      if (file.equals("-")) {
        ArchiveWriter.write(images, new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
      } else {
        ArchiveWriter.write(images, Path.of(file));
      }
    }
  }

  private ImageLoader loader(DirectoryOption own) {
    return new ImageLoader(Targets.require(chosen(own)), System.out::println, System.err::println);
  }

  /** --dir may come before or after the subcommand. */
  private DirectoryOption chosen(DirectoryOption own) {
    return own.given().isPresent() ? own : directory;
  }

  private static List<ImageName> parse(List<String> names) {
    return names.stream().map(name -> ImageName.parse(name).orElseThrow(() -> new UserError(
        "\"" + name + "\" is not the name of an image: give a lowercase name and a tag, such as nginx:1.27"))).toList();
  }

  private static void printMissingPackages(List<String> packages) {
    if (!packages.isEmpty()) {
      System.err.println("note: more sample images need \"sudo apt-get install " + String.join(" ", packages) + "\"");
    }
  }
}
