package dev.keelson.images.archive;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.keelson.base.Product;
import dev.keelson.base.Sha256;
import dev.keelson.base.UserError;
import dev.keelson.images.build.HostPrograms;
import dev.keelson.images.build.TestImages;
import dev.keelson.images.oci.Blob;
import dev.keelson.images.oci.Image;
import dev.keelson.images.oci.ImageName;
import dev.keelson.images.oci.ScratchDirectory;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ArchiveTest {
  private static final ImageName APP = ImageName.of("app:1");
  private static final String HERE = Product.architecture();
  private static final String LAYER = "the content of a layer";
  private static final String LINK = "-> ";

  @TempDir
  private Path directory;
  private ScratchDirectory scratch;

  /** The entries of an archive under construction; a content that begins with {@link #LINK} is a symbolic link. */
  private final Map<String, String> entries = new LinkedHashMap<>();

  @BeforeEach
  void open() throws IOException {
    scratch = ScratchDirectory.at(directory.resolve("scratch"));
  }

  private Map<ImageName, Image> threeNames() throws IOException {
    var one = TestImages.withText("one", scratch);
    return Map.of(APP, one, ImageName.of("app"), one, ImageName.of("r.test:5000/b/c:2"),
        TestImages.withText("two", scratch));
  }

  private static byte[] written(Map<ImageName, Image> images) throws IOException {
    var out = new ByteArrayOutputStream();
    ArchiveWriter.write(images, out);
    return out.toByteArray();
  }

  private Map<ImageName, Image> read(byte[] archive) throws IOException {
    return ArchiveReader.read("a.tar", new ByteArrayInputStream(archive), scratch);
  }

  private void assertRefused(String phrase, byte[] archive) {
    var message = requireNonNull(assertThrows(UserError.class, () -> read(archive)).getMessage());
    assertTrue(message.startsWith("a.tar ") && message.contains(phrase), message);
    assertEquals(1, message.lines().count(), message);
  }

  private byte[] tar() throws IOException {
    var out = new ByteArrayOutputStream();
    try (var tar = new TarArchiveOutputStream(out)) {
      for (var file : entries.entrySet()) {
        var isLink = file.getValue().startsWith(LINK);
        var content = (isLink ? "" : file.getValue()).getBytes(ISO_8859_1);
        var entry = new TarArchiveEntry(file.getKey(), isLink ? TarConstants.LF_SYMLINK : TarConstants.LF_NORMAL, true);
        entry.setLinkName(isLink ? file.getValue().substring(LINK.length()) : "");
        entry.setSize(content.length);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
      }
    }
    return out.toByteArray();
  }

  private void untar(byte[] archive) throws IOException {
    var tar = new TarArchiveInputStream(new ByteArrayInputStream(archive));
    for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      if (entry.isFile()) {
        entries.put(entry.getName(), new String(tar.readAllBytes(), ISO_8859_1));
      }
    }
  }

  private static String sha256(String content) {
    var hash = Sha256.newDigest();
    hash.update(content.getBytes(ISO_8859_1));
    return Sha256.hex(hash);
  }

  private static String json(String singleQuoted) {
    return singleQuoted.replace('\'', '"');
  }

  private static String config(String architecture) {
    return json("{'os':'linux','architecture':'%s','rootfs':{'diff_ids':['sha256:%s','sha256:%2$s']}}")
        .formatted(architecture, sha256(LAYER));
  }

  /** As Docker before version 25 saves an image that has the same layer twice. */
  private void dockerSave(String architecture, String tags) {
    var config = sha256(config(architecture)) + ".json";
    entries.put("a/layer.tar", LAYER);
    entries.put("b/layer.tar", LINK + "../a/layer.tar");
    entries.put(config, config(architecture));
    entries.put("manifest.json",
        json("[{'Config':'" + config + "','RepoTags':" + tags + ",'Layers':['a/layer.tar','b/layer.tar']}]"));
  }

  /** Adds a blob, and returns its descriptor without the closing brace. */
  private String blob(String type, String content) {
    entries.put("./blobs/sha256/" + sha256(content), content);
    return json("{'mediaType':'%s','digest':'sha256:%s','size':%d").formatted(type, sha256(content), content.length());
  }

  private String manifest(String architecture) {
    return blob(Blob.MANIFEST, json("{'config':%s},'layers':[%s},%2$s}]}")
        .formatted(blob(Blob.CONFIG, config(architecture)), blob(Blob.LAYER, LAYER)));
  }

  private void index(String descriptor, String annotation, String name) {
    entries.put("./index.json",
        json("{'manifests':[%s,'annotations':{'%s':'%s'}}]}").formatted(descriptor, annotation, name));
  }

  @Test
  void written_images_are_read_back_and_written_again_as_the_same_bytes() throws IOException {
    var images = threeNames();
    var archive = written(images);
    assertEquals(images, read(archive));
    assertArrayEquals(archive, written(read(archive)));
  }

  @Test
  void either_of_the_two_written_formats_describes_all_images() throws IOException {
    for (var omitted : List.of("index.json", "manifest.json")) {
      untar(written(threeNames()));
      entries.remove(omitted);
      assertEquals(threeNames(), read(tar()), omitted);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "zstd"})
  void a_compressed_archive_is_read_unless_it_is_cut(String program) throws IOException, InterruptedException {
    assumeTrue(HostPrograms.program(program).isPresent(), "needs " + program);
    var plain = Files.write(directory.resolve("plain"), written(threeNames()));
    var process = new ProcessBuilder(program).redirectInput(plain.toFile()).start();
    var compressed = process.getInputStream().readAllBytes();
    assertEquals(0, process.waitFor());
    assertEquals(threeNames(), read(compressed));
    for (var length : List.of(8, compressed.length / 2, compressed.length - 1)) {
      assertRefused("is truncated", Arrays.copyOf(compressed, length));
    }
  }

  @Test
  void an_archive_that_is_cut_anywhere_in_its_content_is_refused() throws IOException {
    var archive = written(threeNames());
    var end = archive.length;
    while (archive[end - 1] == 0) {
      end--;
    }
    for (var length = 512; length < end; length += 128) {
      assertRefused("is truncated", Arrays.copyOf(archive, length));
    }
  }

  @Test
  void a_changed_blob_is_refused() throws IOException {
    var image = TestImages.withText("one", scratch);
    for (var blob : image.blobs()) {
      untar(written(Map.of(APP, image)));
      entries.compute("blobs/sha256/" + blob.sha256(), (_, content) -> requireNonNull(content).substring(1) + " ");
      assertRefused("wrong checksum", tar());
    }
  }

  @Test
  void the_format_of_older_dockers_is_read() throws IOException {
    dockerSave(HERE, "['app:1','localhost/app:latest']");
    var images = read(tar());
    assertEquals(Set.of(APP, ImageName.of("localhost/app")), images.keySet());
    assertEquals(List.of(Blob.LAYER + sha256(LAYER), Blob.LAYER + sha256(LAYER)),
        requireNonNull(images.get(APP)).layers().stream().map(layer -> layer.mediaType() + layer.sha256()).toList());
    entries.put("a/layer.tar", "another layer");
    assertRefused("layer 1 of app:1 has the wrong checksum", tar());
  }

  @Test
  void of_several_platforms_that_of_this_machine_is_chosen() throws IOException {
    var platform = json(",'platform':{'os':'%s','architecture':'%s'}}");
    var absent = json("{'digest':'sha256:" + sha256("absent") + "'") + platform.formatted("linux", "mips");
    var other = manifest("sparc") + platform.formatted("linux", "sparc");
    var attestation = blob(Blob.MANIFEST, "{}") + platform.formatted("unknown", "unknown");
    var list = json("{'manifests':[%s]}");
    var others = String.join(",", absent, attestation, other);

    index(blob(Blob.INDEX, list.formatted(others)), ArchiveWriter.NAME_ANNOTATION, APP.toString());
    assertRefused("has app:1 for linux/sparc, but this machine is linux/" + HERE, tar());

    index(blob(Blob.INDEX, list.formatted(others + "," + manifest(HERE) + platform.formatted("linux", HERE))),
        ArchiveWriter.NAME_ANNOTATION, APP.toString());
    assertEquals(sha256(config(HERE)), requireNonNull(read(tar()).get(APP)).config().sha256());
  }

  @Test
  void an_image_for_another_architecture_is_refused_in_both_formats() throws IOException {
    dockerSave("sparc", "['app:1']");
    assertRefused("has app:1 for linux/sparc", tar());
    index(manifest("sparc"), ArchiveWriter.REF_ANNOTATION, "b:2");
    assertRefused("has b:2 for linux/sparc", tar());
  }

  @ParameterizedTest
  @ValueSource(strings = {"app:1", "docker.io/library/app:1", "app:1@sha256:00"})
  void the_standard_annotation_may_have_the_name(String name) throws IOException {
    index(manifest(HERE), ArchiveWriter.REF_ANNOTATION, name);
    assertEquals("app:1", read(tar()).keySet().stream().map(ImageName::familiar).collect(Collectors.joining()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "latest", "r.test/app@sha256:00", "sha256:00"})
  void a_tag_or_a_digest_alone_is_no_name(String name) throws IOException {
    index(manifest(HERE), ArchiveWriter.REF_ANNOTATION, name);
    assertRefused("has an image without a name", tar());
  }

  @Test
  void docker_images_without_a_valid_name_are_refused() throws IOException {
    dockerSave(HERE, "null");
    assertRefused("has an image without a name", tar());
    dockerSave(HERE, "['app:1','../app\\n:1']");
    assertRefused("has the invalid image name", tar());
  }

  @ParameterizedTest
  @ValueSource(strings = {"../escaped", "a/../../escaped", "/escaped"})
  void a_path_that_leaves_the_archive_is_refused(String path) throws IOException {
    dockerSave(HERE, "['app:1']");
    entries.put(path, "content");
    assertRefused("leads outside the archive", tar());
    assertFalse(Files.exists(directory.resolve("escaped")));

    entries.remove(path);
    entries.put("b/layer.tar", LINK + (path.startsWith("/") ? "" : "../") + path);
    assertRefused("leads outside the archive", tar());
  }

  @Test
  void other_files_are_refused() throws IOException {
    assertRefused("it is empty", new byte[0]);
    assertRefused("it is not a tar file", "kind: Pod\n".repeat(100).getBytes(UTF_8));
    entries.put("etc/mtab", LINK + "/proc/mounts");
    assertRefused("neither manifest.json nor index.json", tar());
    entries.put("manifest.json", json("{'name':'a web application'}"));
    assertRefused("does not describe images", tar());
    entries.put("manifest.json", "[]");
    assertRefused("it lists no image", tar());
    entries.put("manifest.json", "[{");
    assertRefused("manifest.json is not valid JSON", tar());
    index(blob(Blob.MANIFEST, json("{'config':%s}}").formatted(blob("chart", "{}"))), ArchiveWriter.REF_ANNOTATION,
        "c:1");
    assertRefused("without a root file system", tar());
  }
}
