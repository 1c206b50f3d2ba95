package dev.keelson.orchestrator.operations.manifests;

import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.TextFile;
import dev.keelson.orchestrator.client.apply.Applier;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.codec.ManifestText;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * One version of a file. The objects are not kept in memory, but read again when they are applied.
 *
 * @param entries the objects, in the order in which they are applied; none if the file has an error
 * @param words the kinds and names found in the text of a file that has an error
 */
record ManifestFile(FileStamp stamp, List<Entry> entries, Optional<String> error, Set<String> words) {
  private static final Pattern KIND_OR_NAME = Pattern.compile("\\b(?:kind|name)[\"']?\\s*:\\s*[\"']?([\\w.:-]{1,253})");

  /**
   * An object of the file.
   *
   * @param index its position in {@link #objects}
   * @param id the object's identity, as written in the file
   */
  record Entry(int index, String apiVersion, ObjectId id, String digest, boolean isOptional) {}

  /** Throws if a later attempt may succeed; an error in the content is part of the result. */
  static ManifestFile read(FileStamp stamp, OpenFiles open) throws IOException {
    if (stamp.size() > Limits.FILE_BYTES_MAX) {
      return broken(stamp, stamp.file() + " is larger than " + (Limits.FILE_BYTES_MAX >> 20) + " MiB; split it", "");
    }
    var writer = open.writer(stamp.file());
    if (writer.isPresent()) {
      throw new IOException("process " + writer.get() + " still has " + stamp.file() + " open for writing");
    }
    var bytes = bytes(stamp);
    if (stamp.isWorldWritable()) {
      return broken(stamp, stamp.worldWritableError(), TextFile.decodeLeniently("", bytes).text());
    }
    List<ObjectNode> objects;
    try {
      objects = parse(stamp, bytes);
    } catch (IOException invalid) {
      return broken(stamp, String.valueOf(invalid.getMessage()), TextFile.decodeLeniently("", bytes).text());
    }
    return new ManifestFile(stamp, IntStream.range(0, objects.size()).mapToObj(i -> entry(i, objects.get(i)))
        .sorted(Comparator.comparingInt(entry -> entry.id().stage())).toList(), Optional.empty(), Set.of());
  }

  private static Entry entry(int index, ObjectNode object) {
    return new Entry(index, object.path("apiVersion").asText(), ObjectId.of(object),
        FileInventory.digest(object.toString()), Applier.isOptional(object));
  }

  private static ManifestFile broken(FileStamp stamp, String error, String text) {
    return new ManifestFile(stamp, List.of(), Optional.of(error), KIND_OR_NAME.matcher(text).results()
        .map(match -> match.group(1)).distinct().limit(10L * Limits.FILE_OBJECTS_MAX).collect(toSet()));
  }

  List<ObjectNode> objects() throws IOException {
    return parse(stamp, bytes(stamp));
  }

  /** Whether the file may be meant to have this object, even if it cannot be applied. */
  boolean mentions(ObjectId id) {
    return words.contains(id.kind()) && words.contains(id.name());
  }

  private static byte[] bytes(FileStamp stamp) throws IOException {
    var bytes = TextFile.bytes(stamp.file());
    if (!FileStamp.of(stamp.file()).equals(stamp)) {
      throw new IOException(stamp.file() + " is being changed");
    }
    return bytes;
  }

  private static List<ObjectNode> parse(FileStamp stamp, byte[] bytes) throws IOException {
    var text = TextFile.decode(stamp.file().toString(), bytes);
    var objects = ManifestText.objects(text);
    if (objects.isEmpty()) {
      throw text.error(0, "the file has no objects; to prune those that it had, delete it");
    }
    if (objects.size() > Limits.FILE_OBJECTS_MAX) {
      throw new IOException(text + " has more than " + Limits.FILE_OBJECTS_MAX + " objects; split it");
    }
    return objects;
  }
}
