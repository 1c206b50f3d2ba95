package dev.keelson.agent.program.crictl;

import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.CriJson;
import dev.keelson.agent.runtime.cri.proto.Image;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code crictl images}. */
@Command(name = "images", aliases = {"image", "img"}, description = "Lists the images on this node.")
public final class ImagesCommand extends RuntimeCommand {
  private static final String NONE = "<none>";

  @Parameters(paramLabel = "REPOSITORY[:TAG]", arity = "0..1", description = "Show only images with this name.")
  private String wanted = "";

  @Option(names = "--digests", description = "Add a column with the digests.")
  private boolean showsDigests;

  @Mixin
  private ListFlags list = new ListFlags();

  @Override
  void run(Cri cri, Terminal terminal) throws CriFailure, IOException {
    var images = cri.images().list().stream().filter(image -> names(image).anyMatch(this::isWanted))
        .sorted(Comparator.comparing(image -> names(image).findFirst().orElseThrow())).toList();
    var out = terminal.out();
    var kind = new ListFlags.Kind<Image>(
        "images", CriJson::of, Image::getId, each -> describe(out, each));
    list.print(out, images, kind, () -> rows(images));
  }

  private List<List<String>> rows(List<Image> images) {
    var rows = new ArrayList<List<String>>();
    rows.add(row("IMAGE", "TAG", "DIGEST", "IMAGE ID", "SIZE"));
    images.forEach(image -> names(image).filter(this::isWanted).forEach(name -> rows.add(row(repository(name),
        name.substring(name.lastIndexOf(':') + 1), list.id(digestPart(image, 1)), list.id(image.getId()),
        Formats.size(image.getSize())))));
    return rows;
  }

  /** Returns the names as REPOSITORY:TAG, or a placeholder for an image without tags. */
  private static Stream<String> names(Image image) {
    List<String> tags = image.getRepoTagsList();
    return tags.isEmpty() ? Stream.of(digestPart(image, 0) + ":" + NONE) : tags.stream();
  }

  /** The runtime lists full names, and users type {@code nginx} for {@code docker.io/library/nginx}. */
  private boolean isWanted(String name) {
    return wanted.isEmpty() || Stream.of("", "docker.io/", "docker.io/library/")
        .anyMatch(prefix -> name.equals(prefix + wanted) || repository(name).equals(prefix + wanted));
  }

  private static String repository(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf(':')));
  }

  /** Returns a part of the image's first REPOSITORY@DIGEST. */
  private static String digestPart(Image image, int index) {
    var parts = image.getRepoDigestsCount() == 0 ? new String[0] : image.getRepoDigests(0).split("@", -1);
    return parts.length == 2 ? parts[index] : NONE;
  }

  private List<String> row(String repository, String tag, String digest, String id, String size) {
    return showsDigests ? List.of(repository, tag, digest, id, size) : List.of(repository, tag, id, size);
  }

  private static void describe(PrintStream out, Image image) {
    List<String> tags = image.getRepoTagsList();
    List<String> digests = image.getRepoDigestsList();
    out.println("ID: " + image.getId());
    tags.forEach(tag -> out.println("RepoTags: " + tag));
    digests.forEach(digest -> out.println("RepoDigests: " + digest));
    out.println("Size: " + image.getSize());
    if (image.hasUid()) {
      out.println("Uid: value:" + image.getUid().getValue());
    }
    if (!image.getUsername().isEmpty()) {
      out.println("Username: " + image.getUsername());
    }
    if (image.getPinned()) {
      out.println("Pinned: true");
    }
    out.println();
  }
}
